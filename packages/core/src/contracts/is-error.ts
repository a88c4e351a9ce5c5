/**
 * Returns true for an error that an application has thrown, also from another realm, such as the sandbox of Jest. `Error.isError` alone would miss
 * the errors that libraries such as jsonwebtoken build on `Error.prototype` without a class.
 */
export const isError = (value: unknown): value is Error => Error.isError(value) || value instanceof Error;
