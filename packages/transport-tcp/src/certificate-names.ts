import { isIP, SocketAddress } from 'node:net';
import { domainToUnicode } from 'node:url';

/**
 * Returns true if the subject alternative names of a certificate, as Node.js prints them, contain a name. Compares as RFC 5280 says in
 * section 7: the letter case of a DNS name does not matter, nor that of the scheme and host of a URI, nor the notation of an IP address.
 */
export function hasName(alternativeNames: string | undefined, name: string): boolean {
  // Node.js prints a name that contains a comma or a quote as JSON, with the comma escaped. So this split never cuts one name into two.
  return (alternativeNames?.split(', ') ?? []).some((entry) => {
    const [, kind, printed = ''] = /^(DNS|URI|IP Address):(.*)$/s.exec(entry) ?? [];
    const value = printed.startsWith('"') ? (JSON.parse(printed) as string) : printed;
    if (kind === 'DNS') return spellingsOf(lowerCase(value)).includes(lowerCase(name));
    if (kind === 'URI') return normalUri(value) === normalUri(name);
    return kind !== undefined && isIP(name) !== 0 && isIP(name) === isIP(value) && normalIp(value) === normalIp(name);
  });
}

/** Returns a DNS name, and also its Unicode form if it is an international name. A certificate contains only the ASCII form (Punycode). */
function spellingsOf(dnsName: string): readonly string[] {
  return /(^|\.)xn--/.test(dnsName) ? [dnsName, domainToUnicode(dnsName) || dnsName] : [dnsName];
}

/** Changes only ASCII letters. `toLowerCase` would also turn the Kelvin sign into `k`. */
function lowerCase(text: string): string {
  return text.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
}

function normalUri(uri: string): string {
  return uri.replace(
    /^([^:/?#]+:)(?:(\/\/(?:[^/?#]*@)?)([^/?#]*))?/,
    (_, scheme: string, user = '', host = '') => lowerCase(scheme) + user + lowerCase(host),
  );
}

function normalIp(address: string): string {
  return isIP(address) === 4 ? address : new SocketAddress({ address, family: 'ipv6' }).address;
}
