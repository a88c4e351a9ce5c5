import { X509Certificate } from 'node:crypto';
import { createSecureContext, type SecureContextOptions, type TLSSocket } from 'node:tls';
import type { NodeId } from '@paxakos/core/contracts';
import { CertificateCheck } from '@paxakos/settings/internal/certificates';
import { hasName } from './certificate-names.ts';

/** PEM text, or a function that returns the current text. The transport calls the function once a second. */
export type PemSource = string | (() => string | Promise<string>);

/** The certificates for mutual TLS. Each node and each client needs a certificate of its own. */
export interface TlsOptions {
  /** The certificates of the authorities that sign the nodes' certificates. No other authority is trusted. */
  readonly ca: PemSource;
  /** The certificate of this node. It must be valid for both servers and clients. */
  readonly cert: PemSource;
  /** The private key of this node. */
  readonly key: PemSource;
  /**
   * Returns the subject alternative name (a DNS name, a URI or an IP address) that the certificate of a node must contain. Wildcards do not
   * count, and the letter case of a DNS name does not matter. If the function returns `undefined`, the node is refused.
   * @defaultValue the id of the node
   */
  readonly nameOf?: (id: NodeId) => string | undefined;
}

/** Holds the latest valid certificates of this node, and checks those of other nodes. */
export class TlsCredentials {
  readonly #options: TlsOptions;
  #text = '';
  /** The text of `ca` that the last call of `refresh` has read. */
  #lastCa = '';
  #check: CertificateCheck | undefined;
  current: SecureContextOptions = {};

  constructor(options: TlsOptions) {
    this.#options = options;
  }

  /** Reads the certificates. Resolves to true if they have changed. Rejects, and keeps the former ones, if they cannot be used. */
  async refresh(): Promise<boolean> {
    const sources = [this.#options.ca, this.#options.cert, this.#options.key];
    const texts = await Promise.all(sources.map(async (source) => (typeof source === 'function' ? source() : source)));
    const [ca = '', cert = '', key = ''] = texts;
    const isSteady = String(ca) === this.#lastCa;
    this.#lastCa = String(ca);
    if (texts.join() === this.#text) return false;
    // Without a CA certificate, Node.js would trust all public CAs.
    if (!texts.every((text) => String(text).includes('-----BEGIN ')))
      throw new Error('ca, cert or key is not PEM text');
    if (this.current.ca !== undefined) {
      // Reject a half-written file here, because OpenSSL silently ignores a certificate that is cut off.
      for (const text of [ca, cert]) checkWhole(String(text));
      // A half-written file can end after a complete certificate, and look valid. So a CA is removed only if two reads in a row return the same text.
      if (!isSteady && !String(ca).includes(String(this.current.ca).trim())) return false;
    }
    const next = { ca, cert, key, minVersion: 'TLSv1.3' } as const;
    const check = new CertificateCheck(next);
    try {
      // This throws if the files are being replaced, and the key does not match the certificate yet.
      createSecureContext(next);
    } catch (cause) {
      const problem = check.problem();
      throw problem === undefined ? cause : new Error(problem, { cause });
    }
    this.#check = check;
    this.current = next;
    this.#text = texts.join();
    return true;
  }

  /** Returns the reason why other nodes must refuse the current certificates, such as their expiry, or `undefined`. */
  problem(): string | undefined {
    return this.#check?.problem();
  }

  /** Returns true if the other end of the socket has a trusted certificate that contains the name of the node `id`. */
  proves(socket: TLSSocket, id: NodeId): boolean {
    const name = this.#nameOf(id);
    return socket.authorized && typeof name === 'string' && hasName(socket.getPeerCertificate().subjectaltname, name);
  }

  #nameOf(id: NodeId): string | undefined {
    try {
      return this.#options.nameOf === undefined ? id : this.#options.nameOf(id);
    } catch {
      return undefined;
    }
  }
}

/** Throws if PEM text ends within a block, or contains a damaged certificate. */
function checkWhole(pem: string): void {
  const rest = pem.replace(/-----BEGIN ([^-]+)-----[\s\S]*?-----END \1-----/g, (block, kind) => {
    if (kind === 'CERTIFICATE') void new X509Certificate(block);
    return '';
  });
  if (rest.includes('-----BEGIN ')) throw new Error('ca or cert ends within a certificate');
}
