import { cleanSetting } from '@paxakos/core/contracts';

/** Removes the byte order mark and the line ends that a file leaves around a user name, a password or a token. Quotes and spaces may be part of it. */
export function cleanSecret(secret: string): string {
  return secret.replace(/^[\ufeff\r\n]+|[\r\n]+$/g, '');
}

/**
 * Returns a hint for the error about a refused login, if a part of the login has quotes or spaces around it. Otherwise, returns an empty text.
 * The hint names the key of that part in `login`, and never its value.
 */
export function strayQuotesRemedy(login: Readonly<Record<string, unknown>>): string {
  for (const [name, given] of Object.entries(login)) {
    if (typeof given !== 'string') continue;
    const sent = cleanSecret(given);
    if (sent === cleanSetting(sent)) continue;
    const stray = sent === sent.trim() ? 'quotes' : 'white space';
    return `; the ${name} has ${stray} around it, which the server takes as part of it`;
  }
  return '';
}
