// The tools that the tests install into the projects of users. The workspace does not depend on them, so the catalog lacks them.
import { catalog } from '../../catalog.mjs';

const versions = {
  '@types/jest': '30.0.1',
  jest: '30.5.2',
  next: '16.5.3',
  nodemon: '3.1.15',
  prettier: '3.10.3',
  react: '19.3.1',
  'react-dom': '19.3.1',
  'ts-jest': '29.4.16',
  // ts-jest needs the JavaScript API of the compiler, which TypeScript 7 lacks.
  typescript: '6.0.3',
  verdaccio: '6.10.4',
  vitest: '5.1.2',
  webpack: '5.114.6',
  'webpack-cli': '8.1.2',
};

/**
 * Returns the arguments with which a package manager installs these tools, or packages of the catalog.
 * @type {(...names: string[]) => string}
 */
export const pinned = (...names) => names.map((name) => `${name}@${versions[name] ?? catalog.get(name)}`).join(' ');
