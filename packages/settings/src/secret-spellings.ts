import { cleanSetting } from '@paxakos/core/contracts';

/**
 * Returns the variants of a password or a token to try, the most likely one first: without surrounding line ends, cleaned, and exactly as given.
 * Only the server knows whether white space or quotes are part of a secret, so try the next variant if the server refuses one.
 */
export function secretSpellings(secret: string): readonly string[] {
  return [...new Set([secret.replace(/^[\ufeff\r\n]+|[\r\n]+$/g, ''), cleanSetting(secret), secret])];
}
