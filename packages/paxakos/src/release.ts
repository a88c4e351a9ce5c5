/** The version of this package. A bundle has no manifest to read it from, so `npm run changeset -- version` writes it here. */
export const release: string = '0.7.3';
