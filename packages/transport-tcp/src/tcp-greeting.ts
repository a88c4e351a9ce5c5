import { createHmac, timingSafeEqual } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import type { NodeId } from '@paxakos/core/contracts';
import { cleanSetting, showText } from '@paxakos/settings';
import { keyLengthMin } from '@paxakos/settings/internal/bus-access';
import { refusal } from './failure.ts';
import {
  greetingVersion,
  type Hello,
  newChallenge,
  proofBytes,
  readChallenge,
  readHello,
  readSilence,
  writeHello,
  writeSilence,
} from './greeting-frames.ts';
import type { TcpConnection } from './tcp-connection.ts';
import type { TlsCredentials } from './tls-credentials.ts';

const certificateRemedy = 'issue it with that name as a subject alternative name';

/**
 * The cause and the remedy for each way in which a greeting can be refused. The code on the wire is the index plus 1. Both sides report these
 * texts.
 */
const refusals = [
  ['the two nodes have different keys', 'give all nodes the same key'],
  ['the two nodes belong to clusters with different names', 'give all nodes the same cluster option'],
  ['the address belongs to a different node', 'give each node its own address, and the same one on all nodes'],
  ['the certificate of the connecting node does not contain its name', certificateRemedy],
  ['the two nodes have no version of the greeting in common', 'upgrade the older node'],
] as const;

/** The key of a node that has none. So if only one side has a key, the greeting fails with "different keys". */
const noKey = 'no key';

type RefusalCode = 1 | 2 | 3 | 4 | 5;

/** The identity of this node. */
export interface GreetingIdentity {
  readonly self: NodeId;
  readonly cluster: string;
  readonly key: string | undefined;
  /** True if this node also talks to nodes without a key. */
  readonly isKeyOptional: boolean;
  readonly credentials: TlsCredentials | undefined;
  readonly silenceMs: number;
}

/** The callbacks of a listener. Without a key or TLS, anyone can claim the id `from`. */
export interface GreetingAnswers {
  /** `silenceMs` is that of the caller. */
  readonly onAccepted: (from: NodeId, silenceMs: number) => void;
  /** `cause` is one of a few fixed texts. `reason` adds the names and the remedy. */
  readonly onRefused: (from: NodeId, cause: string, reason: string) => void;
}

/**
 * Performs the greeting: the handshake with which each connection begins. The connecting side uses `call`, and the listening side uses `answer`.
 *
 * The listener sends a nonce. The caller sends the cluster name, both node ids, a nonce of its own, and a proof (an HMAC) that it knows the key.
 * The listener accepts with its own proof, or refuses with a code. Each proof covers both nonces and the names, so it cannot be replayed on
 * another connection.
 */
export class TcpGreeting {
  readonly #identity: GreetingIdentity;
  /** The keys that this node proves and accepts. */
  readonly #keys: readonly [string] | readonly [string, string];

  constructor(identity: GreetingIdentity) {
    this.#identity = identity;
    const { key: given = noKey, isKeyOptional } = identity;
    const key = cleanSetting(given).length < keyLengthMin ? given : cleanSetting(given);
    this.#keys = isKeyOptional && key !== noKey ? [noKey, key] : [key];
  }

  /** Greets the node `to`. On success, calls `onAccepted` with the `silenceMs` of that node. Otherwise, closes the connection. */
  call(connection: TcpConnection, to: NodeId, onAccepted: (silenceMs: number) => void): void {
    const { cluster, self, silenceMs } = this.#identity;
    connection.expect((challenge) => {
      const versions = readChallenge(challenge);
      if (versions === undefined) return connection.destroyAsForeign();
      const hello = { cluster, from: self, to, version: greetingVersion, silenceMs };
      if (versions.oldest > greetingVersion || versions.newest < greetingVersion) {
        const detail = `the other side reads versions ${versions.oldest} to ${versions.newest}, and this node reads version ${greetingVersion}`;
        return connection.destroy(refusal(explained(5, detail)));
      }
      if (!this.#hasCertificateOf(connection, to)) {
        const cause = 'the certificate of the listening node does not contain its name';
        return connection.destroy(refusal(`${cause}: correct the address, or ${certificateRemedy}`));
      }
      const [firstKey, secondKey] = this.#keys;
      let bytes = writeHello(hello);
      if (secondKey !== undefined) bytes = Buffer.concat([bytes, proofOf(secondKey, 'caller', challenge, bytes)]);
      const expected = this.#keys.map((key) => proofOf(key, 'listener', challenge, bytes));
      connection.send(Buffer.concat([proofOf(firstKey, 'caller', challenge, bytes), bytes]));
      connection.expect((verdict) => {
        const [code = 0] = verdict;
        const proof = verdict.subarray(1, 1 + proofBytes);
        const peerSilenceMs = readSilence(verdict.subarray(1 + proofBytes));
        if (code > refusals.length)
          connection.destroy(refusal(`the other side refuses this node with code ${code}: see its log`));
        else if (code > 0)
          connection.destroy(refusal(reasonOf(code as RefusalCode, hello, textOf(verdict.subarray(1)))));
        else if (!expected.some((each) => isEqual(proof, each))) connection.destroy(refusal(explained(1)));
        else if (peerSilenceMs === undefined) connection.destroyAsForeign();
        else onAccepted(peerSilenceMs);
      });
    });
  }

  /** Awaits the greeting of a caller. */
  answer(connection: TcpConnection, { onAccepted, onRefused }: GreetingAnswers): void {
    const { cluster, self, silenceMs } = this.#identity;
    const challenge = newChallenge();
    connection.send(challenge);
    connection.expect((frame) => {
      const bytes = frame.subarray(proofBytes);
      const hello = readHello(bytes);
      if (hello === undefined) return connection.destroyAsForeign();
      const key = this.#keys.find((each) => provesKey(frame, each, challenge));
      const code = key === undefined ? 1 : this.#refusalCodeOf(connection, hello);
      if (code === 0) {
        const ownProof = proofOf(key as string, 'listener', challenge, bytes);
        connection.send(Buffer.concat([Uint8Array.of(0), ownProof, writeSilence(silenceMs)]));
        return onAccepted(hello.from, hello.silenceMs);
      }
      const own = { 1: '', 2: cluster, 3: self, 4: '', 5: String(greetingVersion) }[code];
      const [cause] = refusals[code - 1] as (typeof refusals)[number];
      connection.send(Buffer.concat([Uint8Array.of(code), Buffer.from(own)]));
      connection.end(cause);
      onRefused(hello.from, cause, reasonOf(code, hello, own));
    });
  }

  #refusalCodeOf(connection: TcpConnection, { cluster, from, to, version }: Hello): 0 | RefusalCode {
    if (version !== greetingVersion) return 5;
    if (cluster !== this.#identity.cluster) return 2;
    if (to !== this.#identity.self) return 3;
    return this.#hasCertificateOf(connection, from) ? 0 : 4;
  }

  #hasCertificateOf({ socket }: TcpConnection, id: NodeId): boolean {
    return this.#identity.credentials?.proves(socket as TLSSocket, id) ?? true;
  }
}

/** Explains a refusal. `own` is the listener's actual cluster name, id or version. */
function reasonOf(code: RefusalCode, { cluster, from, to, version }: Hello, own: string): string {
  const instead = showText(own);
  if (code === 2) return explained(code, `${showText(from)} has ${showText(cluster)}, and the listener has ${instead}`);
  if (code === 3 && own.toLowerCase() === to.toLowerCase())
    return `${showText(from)} expects ${showText(to)} there, but ids are case-sensitive: write ${instead}`;
  if (code === 3) return explained(code, `${showText(from)} expects ${showText(to)} there, but finds ${instead}`);
  if (code === 5)
    return explained(code, `the caller writes version ${version}, and the listener reads version ${Number(own)}`);
  return explained(code);
}

function explained(code: RefusalCode, detail?: string): string {
  const [cause, remedy] = refusals[code - 1] as (typeof refusals)[number];
  return `${cause}${detail === undefined ? '' : ` (${detail})`}: ${remedy}`;
}

function proofOf(key: string, role: 'caller' | 'listener', challenge: Uint8Array, hello: Uint8Array): Uint8Array {
  return createHmac('sha256', key).update(role).update(challenge).update(hello).digest();
}

/** Returns true if the first or the second proof of a hello was made with this key. */
function provesKey(frame: Uint8Array, key: string, challenge: Uint8Array): boolean {
  const first = proofOf(key, 'caller', challenge, frame.subarray(proofBytes));
  const second = proofOf(key, 'caller', challenge, frame.subarray(proofBytes, -proofBytes));
  return isEqual(frame.subarray(0, proofBytes), first) || isEqual(frame.subarray(-proofBytes), second);
}

function isEqual(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && timingSafeEqual(a, b);
}

function textOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString();
}
