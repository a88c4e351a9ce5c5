import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import type { NodeId } from '@paxakos/core/contracts';
import { ByteReader, ByteWriter, MalformedError } from '@paxakos/core/plugin-kit';
import type { TcpConnection } from './tcp-connection.ts';
import type { TlsCredentials } from './tls-credentials.ts';

/** The letters "PXT", and the version of the protocol. */
const magic: Buffer = Buffer.from([0x50, 0x58, 0x54, 1]);
const nonceBytes = 16;
const proofBytes = 32;
const nameBytesMax = 255;

/** The verdicts on a greeting, by their codes. Both sides report these texts. */
const verdicts = [
  'accepted',
  'the two nodes have different keys',
  'the two nodes belong to clusters with different names',
  'the address belongs to a different node',
  'the certificate of the connecting node does not contain its name',
] as const;

const notOurs = 'the other side does not speak this protocol, or speaks another version of it';

/** The identity of this node. */
export interface GreetingIdentity {
  readonly self: NodeId;
  readonly cluster: string;
  readonly key: string | undefined;
  readonly credentials: TlsCredentials | undefined;
}

interface Hello {
  readonly cluster: string;
  readonly from: NodeId;
  readonly to: NodeId;
}

/**
 * The three frames that open a connection. The listener sends a nonce. The caller sends the names, a nonce of its own, and a proof of the
 * key. The listener sends its verdict and its own proof. Each proof covers both nonces and the names, so it is useless on another
 * connection.
 */
export class TcpGreeting {
  readonly #identity: GreetingIdentity;
  readonly #reader = new ByteReader();

  constructor(identity: GreetingIdentity) {
    this.#identity = identity;
  }

  /** Greets the node `to`. Calls `onAccepted` on success. Otherwise, closes the connection. */
  call(connection: TcpConnection, to: NodeId, onAccepted: () => void): void {
    const { cluster, self } = this.#identity;
    connection.expect((challenge) => {
      if (challenge.length !== magic.length + nonceBytes || !magic.equals(challenge.subarray(0, magic.length)))
        return connection.destroy(notOurs);
      if (!this.#hasCertificateOf(connection, to))
        return connection.destroy('the certificate of the listening node does not contain its name');
      const writer = new ByteWriter();
      writer.raw(randomBytes(nonceBytes));
      for (const name of [cluster, self, to]) writer.text(name, nameBytesMax);
      const hello = writer.copy();
      const expected = this.#proof('listener', challenge, hello);
      connection.send(Buffer.concat([this.#proof('caller', challenge, hello), hello]));
      connection.expect((verdict) => {
        if (verdict[0] !== 0) connection.destroy(verdicts[verdict[0] as number] ?? notOurs);
        else if (isEqual(verdict.subarray(1), expected)) onAccepted();
        else connection.destroy(verdicts[1]);
      });
    });
  }

  /** Awaits the greeting of a caller. Calls `onAccepted` with its id, or `onRefused` if it is a node that must not connect. */
  answer(connection: TcpConnection, onAccepted: (from: NodeId) => void, onRefused: (reason: string) => void): void {
    const challenge = Buffer.concat([magic, randomBytes(nonceBytes)]);
    connection.send(challenge);
    connection.expect((frame) => {
      const bytes = frame.subarray(proofBytes);
      const hello = this.#read(bytes);
      if (hello === undefined) return connection.destroy(notOurs);
      const hasKey = isEqual(frame.subarray(0, proofBytes), this.#proof('caller', challenge, bytes));
      const code = hasKey ? this.#judge(connection, hello) : 1;
      if (code === 0) {
        connection.send(Buffer.concat([Uint8Array.of(code), this.#proof('listener', challenge, bytes)]));
        return onAccepted(hello.from);
      }
      connection.send(Uint8Array.of(code));
      connection.end(verdicts[code]);
      onRefused(verdicts[code]);
    });
  }

  #judge(connection: TcpConnection, { cluster, from, to }: Hello): 0 | 2 | 3 | 4 {
    if (cluster !== this.#identity.cluster) return 2;
    if (to !== this.#identity.self) return 3;
    return this.#hasCertificateOf(connection, from) ? 0 : 4;
  }

  #hasCertificateOf({ socket }: TcpConnection, id: NodeId): boolean {
    return this.#identity.credentials?.proves(socket as TLSSocket, id) ?? true;
  }

  #read(bytes: Uint8Array): Hello | undefined {
    const reader = this.#reader;
    try {
      reader.open(bytes);
      reader.raw(nonceBytes);
      const hello = {
        cluster: reader.text(nameBytesMax),
        from: reader.text(nameBytesMax),
        to: reader.text(nameBytesMax),
      };
      reader.end();
      return hello;
    } catch (error) {
      if (error instanceof MalformedError) return undefined;
      throw error;
    }
  }

  /** Returns the proof of the key. Nodes without a key use a public one, so a key on only one side counts as a different key. */
  #proof(role: 'caller' | 'listener', challenge: Uint8Array, hello: Uint8Array): Uint8Array {
    return createHmac('sha256', this.#identity.key ?? 'no key')
      .update(role)
      .update(challenge)
      .update(hello)
      .digest();
  }
}

function isEqual(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && timingSafeEqual(a, b);
}
