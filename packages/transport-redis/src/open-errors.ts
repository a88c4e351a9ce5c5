import { TransportError } from '@paxakos/core/contracts';
import { strayQuotesRemedy } from '@paxakos/settings/internal';
import { CertificateCheck } from '@paxakos/settings/internal/certificates';
import type { Credentials } from './credentials.ts';
import { redactArguments } from './redact-arguments.ts';
import { SentinelError } from './sentinel-failures.ts';

/** Details for an error message. */
export interface OpenErrorContext {
  /** The host and the port. */
  server: string;
  /** The login and the certificates that this node has used in its last attempt. */
  credentials?: Credentials | undefined;
  /** The option that says where the server is. */
  readonly option: 'url' | 'client';
  readonly isTls: boolean;
  readonly isSharded: boolean;
  /** The pattern that matches the channels of the cluster. */
  readonly channels: string;
  readonly openMsMax: number;
}

type Explanation = readonly [pattern: RegExp, text: (context: OpenErrorContext) => string];

const loginErrors: readonly Explanation[] = [
  [
    /^WRONGPASS|invalid password/,
    ({ server, credentials }) =>
      `${server} refused the login: check username and password${strayQuotesRemedy({ ...credentials?.login })}`,
  ],
  [
    /^NOAUTH/,
    ({ server }) =>
      `${server} requires a login: set password, and also username if the server defines users, or put both into url`,
  ],
];

// `open` does not try again after these errors. A retry cannot succeed, and might even lock the user out.
const permanentErrors: readonly Explanation[] = [
  ...loginErrors,
  [
    /^NOPERM/,
    ({ server, channels, isSharded }) => {
      const rights = isSharded ? '+ssubscribe +spublish' : '+subscribe +publish';
      return `${server} does not let this user use the channels ${channels}: grant the user ${rights} &${channels}`;
    },
  ],
  [
    /^DENIED/,
    ({ server }) =>
      `${server} is in protected mode: set a password on it, or turn protected mode off if you trust its network`,
  ],
  [
    /unknown command.*(auth|hello)\b/i,
    ({ server }) =>
      `${server} does not know AUTH: leave out username and password, or run a server that supports logins`,
  ],
  [
    /unknown command/i,
    ({ server, isSharded }) =>
      isSharded
        ? `${server} is too old for sharded channels, or forbids them: run Redis 7 or newer, or use a single server`
        : `${server} has disabled a command: enable subscribe and publish`,
  ],
  [
    /ERR_TLS_CERT_ALTNAME/,
    ({ server, isSharded }) =>
      isSharded
        ? `${server} has a certificate for another name: set tls.servername (in an address: ?servername=) to a name that the certificates of all servers contain`
        : `${server} has a certificate for another name: use a name that the certificate contains, or issue one for this name or IP address`,
  ],
  [
    /^ERR_SSL_\w*(UNRECOGNIZED_NAME|HANDSHAKE_FAILURE|CERTIFICATE_REQUIRED|UNKNOWN_CA|BAD_CERTIFICATE)|^ERR_SSL_SSL\/TLS_ALERT/,
    ({ server }) =>
      `${server} refused the TLS handshake: use the name by which it is routed, and set tls.cert and tls.key if it requires a certificate`,
  ],
  [
    /^CERT_(HAS_EXPIRED|NOT_YET)/,
    ({ server }) => `${server} has a certificate that is not valid now: renew it, and check the clocks`,
  ],
  [
    /CERT|SELF_SIGNED|UNABLE_TO_|ERR_TLS_CERT/,
    ({ server }) =>
      `${server} has an untrusted certificate: set tls.ca to its certificate authority, or add ?ca=/path to the bus address`,
  ],
  [/^ERR_OSSL/, ({ server }) => `${server} cannot be used with this certificate and key: check tls.cert and tls.key`],
  [
    /EPROTO|ERR_SSL|wrong version number/i,
    ({ server }) => `${server} does not speak TLS: write redis:// and leave out tls, or use its port for TLS`,
  ],
];

/** Returns the error with which `open` must reject immediately, or undefined if it may try again. */
export function permanentOpenError(error: unknown, context: OpenErrorContext): TransportError | undefined {
  if (error instanceof TransportError) return error;
  if (error instanceof SentinelError)
    return error.isRefusal ? new TransportError(error.message, { isRefusal: true }) : undefined;
  const errorText = errorTextOf(error);
  const text = permanentErrors.find(([pattern]) => pattern.test(errorText))?.[1](context);
  return text === undefined ? undefined : (certificateError(error, context) ?? openError(text, error));
}

/** Returns the error to report if a setting keeps an open transport from reconnecting. */
export function refusalOf(error: unknown, context: OpenErrorContext): TransportError | undefined {
  return permanentOpenError(error, context) ?? certificateError(error, context);
}

/** Matches the errors that unusable certificates of this node can cause. A server may also just close such a connection. */
const certificateErrors = /^(ERR_OSSL|ERR_SSL_\S*ALERT|CERT_(HAS_EXPIRED|NOT_YET)|CLOSED|ECONNRESET|EPIPE)/;

function certificateError(error: unknown, { server, credentials }: OpenErrorContext): TransportError | undefined {
  const certificates = credentials?.tls;
  if (!certificates || !certificateErrors.test(errorTextOf(error))) return undefined;
  const problem = new CertificateCheck(certificates).problem();
  if (problem === undefined) return undefined;
  // Show only the error's code. OpenSSL's message contains a memory address, which would make each attempt look like a new problem.
  const [code] = errorTextOf(error).split(':', 1);
  const message = `no TLS connection to the Redis server at ${server}: ${problem} (${code})`;
  return new TransportError(message, { cause: new Error(errorTextOf(error)) });
}

/** Returns the error with which `open` rejects after `openMsMax`. */
export function openTimeoutError(error: unknown, context: OpenErrorContext): TransportError {
  const own = certificateError(error, context);
  if (own !== undefined) return own;
  const { server, option, isTls, openMsMax } = context;
  const errorText = errorTextOf(error);
  const late = `within ${openMsMax} ms (openMsMax)`;
  if (error instanceof SentinelError) return new TransportError(`${late}, ${error.message}`);
  if (errorText.startsWith('REPLICA')) {
    return openError(`${server} did not become a primary ${late}: set url to the address of the primary`, error);
  }
  if (isTls && /^(CLOSED|ECONNRESET|ETIMEDOUT|$)/.test(errorText)) {
    return openError(
      `${server} did not begin TLS ${late}: use its port for TLS, or write redis:// and leave out tls; behind a proxy, use the name by which it routes`,
      error,
    );
  }
  if (/^(CLOSED|ECONNRESET)/.test(errorText)) {
    const remedy = 'if it speaks TLS, write rediss:// or set tls; otherwise see its log';
    return openError(`${server} closed each connection immediately: ${remedy}`, error);
  }
  if (/^E(CONNREFUSED|CONNABORTED|TIMEDOUT|NOTFOUND|AI_|HOST|NET|PIPE|ADDR|ACCES|NOENT)/.test(errorText)) {
    return openError(`${server} cannot be reached ${late}: start it, or check the ${option} option`, error);
  }
  if (errorText === '')
    return openError(`${server} did not answer ${late}: check the ${option} option, or see its log`, error);
  return openError(`${server} accepted no connection ${late}: see its log`, error);
}

function openError(text: string, error: unknown): TransportError {
  const errorText = errorTextOf(error);
  const message = `the Redis server at ${text}`;
  // The cause is a new error, because the error from the client library contains the command, and possibly a password.
  if (errorText === '') return new TransportError(message);
  const isRefusal = loginErrors.some(([pattern]) => pattern.test(errorText));
  return new TransportError(`${message} (${errorText})`, { cause: new Error(errorText), isRefusal });
}

/** Returns the error message from the server. For a system error, returns the code and the message. */
function errorTextOf(error: unknown): string {
  if (!Error.isError(error)) return '';
  const { code } = error as NodeJS.ErrnoException;
  const message = redactArguments(error.message);
  if (code === undefined) return message;
  return message === '' || message.includes(code) ? code : `${code}: ${message}`;
}
