import { cleanSetting, InvalidError, showText } from '../contracts/index.ts';

/**
 * Cleans an address, and splits it at its first colon. The scheme is in lower case.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the value is neither a string nor a `URL`, or does not begin with a scheme.
 */
export function splitAddress(
  address: unknown,
  { option, remedy }: { readonly option: string; readonly remedy: string },
): { readonly scheme: string; readonly rest: string } {
  const given = isUrl(address) ? address.href : address;
  if (typeof given !== 'string') throw new InvalidError(option, given, remedy);
  const text = cleanSetting(given);
  const [, name = '', rest = ''] = /^([a-z][a-z0-9-]*(?:\+[a-z0-9+.-]*)?):(.*)$/is.exec(text) ?? [];
  const scheme = name.toLowerCase();
  // The address of a third party's bus can be a mere scheme, such as `udp:`.
  if (scheme !== '' && rest === '') return { scheme, rest };
  // Refuses `host:port` and `user:password@host`, in which the pattern above has mistaken the first word for a scheme.
  if (scheme === 'memory' || !/^\d*\/?$|^(?!\/\/).*@/s.test(rest)) return { scheme, rest };
  throw malformedAddress(text, { option, remedy });
}

/** Returns true for a `URL`, even if it comes from another realm, as under Jest. */
export function isUrl(value: unknown): value is URL {
  return Object.prototype.toString.call(value) === '[object URL]';
}

/** Returns the error for a malformed address. If the address could contain a secret, the message shows at most its scheme. */
export function malformedAddress(
  text: string,
  { option, remedy }: { readonly option: string; readonly remedy: string },
): InvalidError {
  if (!/[@?=]|:(?!\/\/|\d*(\/|$))/.test(text)) return new InvalidError(option, text, remedy, `is ${showText(text)}`);
  const [start = ''] = /^[^:@?]*:\/\//.exec(text) ?? [];
  return new InvalidError(
    option,
    undefined,
    remedy,
    start === '' ? 'is malformed' : `is malformed (${showText(`${start}…`)})`,
  );
}
