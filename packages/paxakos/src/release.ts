/** The version of this package. A bundle has no `package.json`, so `npm run changeset -- version` writes the version here. */
export const release: string = '0.11.0';
