// The usual format, without the lines "Updated dependencies", which tell a reader nothing.
const { getReleaseLine } = require('@changesets/cli/changelog').default;

module.exports = { getReleaseLine, getDependencyReleaseLine: async () => '' };
