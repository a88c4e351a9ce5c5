import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { type Member, showText } from '@paxakos/core/contracts';
import { isLoopback, readHost } from '@paxakos/settings';
import { type CheckedOptions, isLocalName } from '../admin-options.ts';
import { Refusal } from './refusal.ts';

/**
 * Who may use a route. `'open'`: anyone, so that probes and Prometheus need no secret. `'local'`: this machine, and anyone with the token.
 * `'token'`: only a request with the token.
 */
export type Access = 'open' | 'local' | 'token';

/** Digests have one length, so the time of a comparison says nothing about the token. */
const digestOf = (text: string): Buffer => createHash('sha256').update(text).digest();

const hostIn = (text: string): string | undefined => readHost(text)?.host.toLowerCase().replace(/\.$/, '');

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

  /** Refuses a request that a page of another site has caused, also under a name that the site has pointed at this machine. */
  checkSite({ headers: { host = '', origin } }: IncomingMessage, members: readonly Member[]): void {
    if (!this.#isOwnName(hostIn(host) ?? '', members)) {
      const remedy = 'use the IP address, or add the name to admin.allowedHosts';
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

  /** Returns true if the request has the token. Throws if it lacks the access. */
  admit(request: IncomingMessage, access: Access): boolean {
    if (access === 'open') return false;
    // Another scheme belongs to a proxy, or to the application that mounts the handler.
    const sent = /^Bearer +(.*)$/i.exec(request.headers.authorization ?? '')?.[1];
    if (sent !== undefined && this.#digest !== undefined) {
      if (timingSafeEqual(digestOf(sent), this.#digest)) return true;
      throw new Refusal('PAXAKOS_ADMIN_TOKEN', 'the token is wrong', 'send the admin.token of this node');
    }
    if (access === 'local' && isLocal(request)) return false;
    if (this.#digest !== undefined)
      throw new Refusal('PAXAKOS_ADMIN_TOKEN', 'this request needs the token', 'send "Authorization: Bearer TOKEN"');
    const problem = 'this node has no token, so it is read-only, shows no values, and answers only its own machine';
    throw new Refusal('PAXAKOS_ADMIN_READ_ONLY', problem, 'restart the node with admin.token');
  }

  #isOwnName(name: string, members: readonly Member[]): boolean {
    const { allowedHosts, host } = this.#options;
    if (isLocalName(name) || name === host) return true;
    if (allowedHosts.some((each) => (each.startsWith('.') ? name.endsWith(each) : name === each))) return true;
    if (this.#isPrivate || name === '') return false;
    // No site can point an IP address elsewhere. A kubelet sends that of the pod.
    if (isIP(name) !== 0 || name === hostname().toLowerCase()) return true;
    return members.some(({ address = '' }) => hostIn(address.replace(/^\w+:\/\//, '')) === name);
  }
}

/** A proxy on this machine connects from loopback too, but it passes on another name, or says for whom it asks. */
function isLocal({ headers, socket }: IncomingMessage): boolean {
  const isForwarded = ['forwarded', 'x-forwarded-for', 'x-real-ip'].some((name) => name in headers);
  return isLoopback(socket.remoteAddress ?? '') && isLocalName(hostIn(headers.host ?? '') ?? '') && !isForwarded;
}
