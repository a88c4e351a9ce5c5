import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { type Member, showText } from '@paxakos/core/contracts';
import { readHost } from '@paxakos/settings';
import { isLoopback } from '@paxakos/settings/internal';
import { type CheckedOptions, isLocalName } from '../admin-options.ts';
import { Refusal } from './refusal.ts';

/**
 * Who may use a route. `'open'`: anyone, so that probes and Prometheus need no secret. `'local'`: a request with the token, or
 * this machine if the node has no token. `'token'`: only a request with the token.
 */
export type Access = 'open' | 'local' | 'token';

/** Decides which requests an endpoint admits. */
export type Admission = Pick<Guard, 'checkSite' | 'admit'>;

/** Tokens are compared by their digests. All digests have the same length, so the duration of a comparison reveals nothing about the token. */
const digestOf = (text: string): Buffer => createHash('sha256').update(text).digest();

const hostIn = (text: string): string | undefined => readHost(text)?.host.toLowerCase().replace(/\.$/, '');

const hostOf = ({ headers }: IncomingMessage): string => String(headers[':authority'] ?? headers.host ?? '');

/** The status page sends the token in this header, because a proxy may need `Authorization` for its own password. */
export const tokenHeader = 'paxakos-token';

/** Returns the tokens that a request sends. Any `Authorization` scheme but `Bearer` is meant for a proxy or the application, and is ignored. */
function tokensOf({ headers }: IncomingMessage): readonly string[] {
  const sent = [headers[tokenHeader] || undefined, /^Bearer +(.*)$/i.exec(headers.authorization ?? '')?.[1]];
  return sent.filter((each) => typeof each === 'string');
}

/** Decides whether a request may use a route. */
export class Guard {
  readonly #options: CheckedOptions;
  readonly #digest: Buffer | undefined;
  readonly #isPrivate: boolean;

  constructor(options: CheckedOptions) {
    this.#options = options;
    this.#digest = options.token === undefined ? undefined : digestOf(options.token);
    this.#isPrivate = options.port !== undefined && isLocalName(options.host);
  }

  /** Refuses a request from a page of another site (CSRF), also if that site has pointed its own name at this machine (DNS rebinding). */
  checkSite(request: IncomingMessage, members: readonly Member[], isProbe: boolean): void {
    const [host, { origin }] = [hostOf(request), request.headers];
    // Three kinds of request may have any `Host`, unless they send `Origin`: one without `Host`, which no browser sends; a probe; and one with the
    // token, which a page of another site lacks. But if the endpoint listens on loopback, the token is no exception, so that such a page cannot test
    // guessed tokens.
    const isHarmless = host === '' || isProbe || (!this.#isPrivate && this.#hasToken(request));
    if ((!isHarmless || origin !== undefined) && !this.#isOwnName(hostIn(host) ?? '', members)) {
      const remedy = `${this.#isPrivate ? 'use localhost' : 'send the right token'}, or add the name to admin.allowedHosts (--allowed-hosts)`;
      throw new Refusal(
        'PAXAKOS_ADMIN_FOREIGN',
        `the Host header ${showText(host)} is not a name of this node`,
        remedy,
      );
    }
    if (origin !== undefined && origin.toLowerCase().replace(/^https?:\/\//, '//') !== `//${host.toLowerCase()}`) {
      const remedy = 'open the status page itself, and let a proxy pass the Host header on';
      throw new Refusal('PAXAKOS_ADMIN_FOREIGN', `the Origin header ${showText(origin)} names another site`, remedy);
    }
  }

  /** Returns true if the request has the token. Throws a `Refusal` if the request may not use a route with this `access`. */
  admit(request: IncomingMessage, access: Access): boolean {
    if (access === 'open') return false;
    if (this.#hasToken(request)) return true;
    if (tokensOf(request).length > 0 && this.#digest !== undefined)
      throw new Refusal('PAXAKOS_ADMIN_TOKEN', 'the token is wrong', 'send the admin.token of this node');
    // This machine is no exception, because a request that a local proxy passes on can look exactly like one of a local program.
    if (this.#digest !== undefined)
      throw new Refusal('PAXAKOS_ADMIN_TOKEN', 'this request needs the token', 'send "Authorization: Bearer TOKEN"');
    if (access === 'local' && isLocal(request)) return false;
    const problem = 'this node has no token, so it is read-only, shows no values, and answers only its own machine';
    throw new Refusal('PAXAKOS_ADMIN_READ_ONLY', problem, 'restart the node with admin.token (PAXAKOS_TOKEN)');
  }

  #hasToken(request: IncomingMessage): boolean {
    return tokensOf(request).some(
      (sent) => this.#digest !== undefined && timingSafeEqual(digestOf(sent), this.#digest),
    );
  }

  #isOwnName(name: string, members: readonly Member[]): boolean {
    const { allowedHosts, host } = this.#options;
    if (isLocalName(name) || name === host) return true;
    if (allowedHosts.some((each) => (each.startsWith('.') ? name.endsWith(each) : name === each))) return true;
    if (this.#isPrivate || name === '') return false;
    // Accept any IP address as `Host`, because DNS rebinding works only with a name. A kubelet, for example, sends the IP address of the pod.
    if (isIP(name) !== 0 || name === hostname().toLowerCase()) return true;
    return members.some(({ address = '' }) => hostIn(address.replace(/^\w+:\/\//, '')) === name);
  }
}

/**
 * Returns true if the request comes from this machine. A local proxy also connects from loopback, but sends another `Host` or a forwarding
 * header.
 */
function isLocal(request: IncomingMessage): boolean {
  const { headers, socket } = request;
  const isForwarded = ['forwarded', 'x-forwarded-for', 'x-real-ip'].some((name) => name in headers);
  return isLoopback(socket.remoteAddress ?? '') && isLocalName(hostIn(hostOf(request)) ?? '') && !isForwarded;
}
