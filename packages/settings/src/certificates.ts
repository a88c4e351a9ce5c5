/// <reference types="node" />
/** Explains why the TLS certificates of a node do not work. The transports share this code, and it needs Node.js. */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { showText } from '@paxakos/core/contracts';

/** The TLS options of Node.js that hold certificates. Each is PEM text or bytes, or a list of these. */
export interface TlsCertificates {
  readonly ca?: unknown;
  readonly cert?: unknown;
  readonly key?: unknown;
  readonly passphrase?: string | undefined;
}

/** A certificate, with its description for a message. */
interface Named {
  readonly certificate: X509Certificate;
  readonly name: string;
}

/** A certificate, and the known certificates whose key has signed it. There are several if a CA certificate was renewed. */
interface Chain extends Named {
  readonly issuers: readonly Chain[];
}

/**
 * Diagnoses a node's own certificates. If they are unusable, the other side of a TLS handshake refuses them without naming a date, and often
 * without any reason. This class checks only the validity dates and the private key. The handshake itself checks trust.
 */
export class CertificateCheck {
  readonly #authorities: readonly Named[];
  readonly #chain: Chain | undefined;
  readonly #keyProblem: string | undefined;

  constructor(tls: TlsCertificates) {
    const authoritiesIn = (option: string, certificates: readonly X509Certificate[]): readonly Named[] =>
      certificates.map((certificate) => ({
        certificate,
        name: `the certificate of the authority ${subjectOf(certificate)} in ${option}`,
      }));
    this.#authorities = authoritiesIn('tls.ca', certificatesIn(tls.ca));
    const [own, ...intermediates] = certificatesIn(tls.cert);
    if (own === undefined) return;
    const named = { certificate: own, name: `the certificate of this node (${subjectOf(own)} in tls.cert)` };
    this.#chain = chainOf(named, new Set([...this.#authorities, ...authoritiesIn('tls.cert', intermediates)]));
    this.#keyProblem = keyProblemOf(named, tls);
  }

  /** Returns the problem and its remedy, or `undefined` if there is none now. */
  problem(): string | undefined {
    const nowMs = Date.now();
    // The list of CA certificates may contain expired ones, as long as at least one is valid.
    const ofAuthorities = firstIfAll(this.#authorities.map((each) => dateProblemOf(each, nowMs)));
    return this.#keyProblem ?? (this.#chain && chainProblemOf(this.#chain, nowMs)) ?? ofAuthorities;
  }
}

const subjectOf = ({ subject }: X509Certificate): string => showText((subject ?? '').replaceAll('\n', ', '));

function certificatesIn(pem: unknown): readonly X509Certificate[] {
  const texts = [pem].flat().map((each) => (each instanceof Uint8Array ? Buffer.from(each).toString() : String(each)));
  const blocks = texts.join('\n').match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  try {
    return blocks.map((block) => new X509Certificate(block));
  } catch {
    // Node.js itself reports a damaged certificate.
    return [];
  }
}

/** Builds the chain of a certificate. Removes each issuer from `candidates`, so that CAs that have signed each other cause no endless recursion. */
function chainOf(named: Named, candidates: Set<Named>): Chain {
  const { certificate } = named;
  const issuers = [...candidates].filter(
    (each) => certificate.checkIssued(each.certificate) && certificate.verify(each.certificate.publicKey),
  );
  for (const issuer of issuers) candidates.delete(issuer);
  // Each issuer gets its own copy of the candidates, because the old and the renewed certificate of a CA have the same issuers.
  return { ...named, issuers: issuers.map((issuer) => chainOf(issuer, new Set(candidates))) };
}

const firstIfAll = (problems: readonly (string | undefined)[]): string | undefined =>
  problems.includes(undefined) ? undefined : problems[0];

function chainProblemOf(chain: Chain, nowMs: number): string | undefined {
  return dateProblemOf(chain, nowMs) ?? firstIfAll(chain.issuers.map((issuer) => chainProblemOf(issuer, nowMs)));
}

function dateProblemOf({ certificate, name }: Named, nowMs: number): string | undefined {
  const [from, to] = [new Date(certificate.validFrom), new Date(certificate.validTo)];
  const shown = (date: Date): string => date.toISOString().replace('.000', '');
  if (nowMs > to.getTime()) return `${name} expired at ${shown(to)}: renew it`;
  if (nowMs < from.getTime())
    return `${name} is not valid before ${shown(from)}: check the clocks of this machine and of the issuer`;
  return undefined;
}

function keyProblemOf({ certificate, name }: Named, { key, passphrase }: TlsCertificates): string | undefined {
  if (typeof key !== 'string' && !Buffer.isBuffer(key)) return undefined;
  try {
    if (certificate.checkPrivateKey(createPrivateKey({ key, passphrase: passphrase ?? '' }))) return undefined;
    return `tls.key does not belong to ${name}: pass the key for which it was issued`;
  } catch {
    return 'tls.key is damaged, encrypted or no private key: check tls.cert and tls.key';
  }
}
