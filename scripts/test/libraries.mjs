// The libraries that users install beside paxakos, and the versions that are tested: the oldest accepted version, and the newest patch of
// each minor version. `faults/libraries.test.mjs` runs the checks, and `libraries.test.mjs` keeps the manual in step with this list.

/**
 * A short test. It is either some tests of a package, or a program in `faults/programs`.
 * @typedef {object} Check
 * @property {string} [folder] The folder of the package.
 * @property {string[]} [files] Its test files, relative to `test` and without `.test.ts`.
 * @property {string[]} [titles] The beginnings of the titles of the tests that run. Default: all tests of the files.
 * @property {string[]} [without] Parts of the titles of the tests that do not run.
 * @property {string} [program] The name of the program.
 * @property {string} [compiles] The name of a program that must compile beside the package, which keeps its own version of the library.
 * @property {string[]} [beside] Further packages that this version needs.
 */

/**
 * @typedef {object} Library
 * @property {string} name
 * @property {string[]} versions In ascending order.
 * @property {string} [inCi] The version that CI tests, because it differs much from the version that the other tests use.
 * @property {(version: string) => Check} checkOf
 */

const split = (...lines) => lines.join(' ').split(' ');

/** @type {(version: string) => number} */
export const majorOf = (version) => Number.parseInt(version, 10);

/** @type {(version: string) => string} */
export const minorOf = (version) => version.split('.', 2).join('.');

const sessions = { folder: 'packages/stores', files: ['session-store'] };
const expressSessions = { ...sessions, titles: ['express: '] };
const fastifySessions = { ...sessions, titles: ['fastify: '] };
/** Up to `@fastify/session` 11.0, `regenerate` does not destroy the former session. The store warns about that. */
const earlyFastifySessions = { ...fastifySessions, without: ['after /regenerate'] };

/** @type {Library[]} */
export const libraries = [
  {
    name: '@nats-io/transport-node',
    versions: split('3.3.1 3.4.0 3.5.0'),
    checkOf: () => ({
      folder: 'packages/transport-nats',
      files: ['faults/conformance', 'faults/reconnect'],
    }),
  },
  {
    name: 'ioredis',
    versions: split('5.3.2 5.4.2 5.5.0 5.6.1 5.7.0 5.8.2 5.9.3 5.10.1 5.11.1 6.0.0 6.1.1 6.2.0'),
    inCi: '5.11.1',
    checkOf: () => ({
      folder: 'packages/transport-redis',
      compiles: 'ioredis-user.mts',
      files: ['faults/cluster', 'faults/reconnect', 'faults/sentinel'],
      titles: [
        'frames that are sent while the server is down',
        'reconnect: ',
        "client: if the application's client uses sentinels",
        'sentinels: ',
        'Redis Cluster: nodes with different urls',
        "Redis Cluster: frames flow again after the channels' slot moves",
        'Redis Cluster: a node leaves a replica',
      ],
    }),
  },
  {
    name: 'zeromq',
    versions: split('6.5.0 6.6.0 6.7.0 6.8.0'),
    checkOf: () => ({ folder: 'packages/transport-zmq', files: ['faults/conformance', 'faults/curve'] }),
  },
  {
    name: 'zod',
    versions: split('3.24.0 3.24.4 3.25.76 4.0.0 4.0.17 4.1.13 4.2.1 4.3.6 4.4.3 4.5.4 4.6.7 4.7.0 4.7.4'),
    checkOf: () => ({ program: 'zod-user.mjs' }),
  },
  {
    name: 'express-session',
    versions: split('1.17.3 1.18.2 1.19.0'),
    checkOf: () => expressSessions,
  },
  {
    name: 'express',
    versions: split('4.18.2 4.18.3 4.19.2 4.20.0 4.21.2 4.22.3 5.0.1 5.1.0 5.2.1 5.3.0'),
    checkOf: () => expressSessions,
  },
  {
    name: '@fastify/session',
    versions: split('10.9.0 11.0.2 11.1.3 11.2.2'),
    checkOf(version) {
      if (majorOf(version) === 10)
        return { ...earlyFastifySessions, beside: ['fastify@4.28.1', '@fastify/cookie@9.4.0'] };
      return minorOf(version) === '11.0' ? earlyFastifySessions : fastifySessions;
    },
  },
  {
    name: 'fastify',
    versions: split(
      '4.28.1 4.29.1 5.0.0 5.1.0 5.2.2 5.3.3 5.4.0 5.5.0',
      '5.6.2 5.7.4 5.8.5 5.9.0 5.10.0 5.11.3 5.12.13',
    ),
    checkOf: (version) =>
      majorOf(version) > 4
        ? fastifySessions
        : { ...earlyFastifySessions, beside: ['@fastify/session@10.9.0', '@fastify/cookie@9.4.0'] },
  },
  {
    name: 'express-rate-limit',
    versions: split('7.0.0 7.0.2 7.1.5 7.2.0 7.3.1 7.4.1 7.5.1', '8.0.2 8.1.1 8.2.2 8.3.2 8.4.1 8.5.2 8.6.2 8.7.6'),
    checkOf: () => ({ program: 'rate-limit-user.mjs' }),
  },
  {
    name: 'keyv',
    versions: split('5.0.0 5.0.3 5.1.3 5.2.3 5.3.4 5.4.0 5.5.5 5.6.0 6.1.0 6.2.0 6.3.0'),
    inCi: '6.3.0',
    checkOf: (version) => (majorOf(version) > 5 ? { program: 'keyv-6-user.mjs' } : { program: 'keyv-5-user.mjs' }),
  },
  {
    name: 'cache-manager',
    versions: split('7.2.9 7.2.12 8.0.1'),
    checkOf: (version) => ({ program: 'cache-manager-user.mjs', beside: [majorOf(version) > 7 ? 'keyv@6' : 'keyv@5'] }),
  },
];

const compare = new Intl.Collator('en', { numeric: true }).compare;

/**
 * Chooses among the published versions of a library: the newest of each major version, and the newest of each minor version that the list lacks.
 * A major version that is newer than the list counts too, because users will install it.
 * @type {(library: Pick<Library, 'versions'>, published: string[]) => string[]}
 */
export function newestOf({ versions }, published) {
  const releases = published.filter((each) => !each.includes('-') && compare(each, versions[0]) >= 0).sort(compare);
  const listed = new Set(versions.map(minorOf));
  return releases.filter((version, at) => {
    const next = releases[at + 1] ?? '';
    return majorOf(next) !== majorOf(version) || (minorOf(next) !== minorOf(version) && !listed.has(minorOf(version)));
  });
}
