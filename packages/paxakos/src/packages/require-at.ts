import { Module } from 'node:module';

/**
 * Returns a `require` function that resolves from `file`. It uses `Module.createRequire`, because webpack would replace a call of the named
 * export `createRequire` with `undefined`.
 */
export const requireAt = (file: string): NodeJS.Require => Module.createRequire(file);
