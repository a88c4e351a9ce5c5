import { isIP } from 'node:net';
import { escapeText } from '@paxakos/settings';
import { isLoopback } from '@paxakos/settings/internal';

/** The reason why a connection has ended, or could not be made. */
export interface Failure {
  /** The cause. If `isRefusal` is true, the text ends with the remedy. */
  readonly reason: string;
  /** What to do if the peer is not known to be running. */
  readonly remedy?: string;
  /** True if a setting is the cause. A peer that is down or restarting never causes this failure. */
  readonly isRefusal?: boolean;
  /** True if Node.js timed out on one of several IP addresses of a host name. A longer timeout might have succeeded. */
  readonly hasAddressTimedOut?: boolean;
  /** True if the attempt went to an IP address other than loopback. */
  readonly isRemote?: boolean;
}

/** Returns a failure that a setting has caused. */
export function refusal(reason: string): Failure {
  return { reason, isRefusal: true };
}

/** The error codes that can simply mean that the peer is down. */
const outages: readonly (readonly [code: RegExp, reason: string])[] = [
  [/^(ECONNREFUSED|ENOENT)$/, 'nothing listens there'],
  [/^(ENOTFOUND|EAI_)/, 'the name does not resolve'],
  [/^(E(HOST|NET)UNREACH|ETIMEDOUT)$/, 'the host cannot be reached'],
];

/** Matches the code for a certificate that has expired, or is not valid yet. */
export const outdatedCode: RegExp = /^CERT_(HAS_EXPIRED|NOT_YET)/;

/** The error codes that always mean that a setting is wrong. */
const refusals: readonly (readonly [code: RegExp, reason: string])[] = [
  [/^EACCES$/, 'this process may not connect there (CODE): check its permissions'],
  [
    /^ERR_SSL_(WRONG_VERSION_NUMBER|PACKET_LENGTH)/,
    'the other side does not use TLS: set tls on all nodes, or correct the address',
  ],
  [outdatedCode, 'its certificate is not valid now (MESSAGE): renew it, and check the clocks'],
  [
    /CERT|^UNABLE_TO_|^INVALID_(CA|PURPOSE)/,
    'its certificate is not trusted (MESSAGE): issue it for servers and clients, by an authority in tls.ca',
  ],
  [/^ERR_SSL_/, 'the TLS handshake has failed (CODE): check the address, and tls on both nodes'],
];

/** Explains the error of a socket. */
export function failureOf(error: NodeJS.ErrnoException): Failure {
  const code = String(error.code);
  const attempts: readonly NodeJS.ErrnoException[] = error instanceof AggregateError ? error.errors : [];
  const hasAddressTimedOut = attempts.some((attempt) => attempt.code === 'ETIMEDOUT');
  // If a name has several addresses, the error has a code but no message.
  const message = escapeText(error.message || code, 200);
  const [, refused] = refusals.find(([pattern]) => pattern.test(code)) ?? [];
  if (refused !== undefined)
    return refusal(refused.replace(/CODE|MESSAGE/, (word) => (word === 'CODE' ? code : message)));
  const [, outage] = outages.find(([pattern]) => pattern.test(code)) ?? [];
  if (outage === undefined) return { reason: message, hasAddressTimedOut };
  const { address } = (attempts[0] ?? error) as { readonly address?: string };
  const isRemote = address !== undefined && isIP(address) !== 0 && !isLoopback(address);
  const remedy = 'start the node, or correct its address';
  return { reason: `${outage} (${code})`, remedy, hasAddressTimedOut, isRemote };
}
