import { Module } from 'node:module';

/** Returns the `require` of a file. webpack would replace a call of the named export `createRequire` with `undefined`. */
export const requireAt = (file: string): NodeJS.Require => Module.createRequire(file);
