import { randomUUID } from 'node:crypto';
import { isIP } from 'node:net';
import { generate } from 'selfsigned';

/** The period in which a certificate is valid. By default, it begins now and lasts one day. */
export interface Validity {
  readonly notBeforeDate?: Date;
  readonly notAfterDate?: Date;
}

/** Issues certificates for mutual TLS. */
export interface CertificateAuthority {
  /** Resolves to a certificate for a DNS name, an IP address or a URI, its key, and the certificate of the authority, as PEM text. */
  issue(
    name: string,
    validity?: Validity,
  ): Promise<{ readonly ca: string; readonly cert: string; readonly key: string }>;
  /** Resolves to an intermediate authority. Each `cert` that it issues ends with the certificate of this intermediate. */
  intermediate(validity?: Validity): Promise<CertificateAuthority>;
  /** Resolves to another certificate of this authority, with the same name and key. */
  reissued(validity?: Validity): Promise<string>;
}

interface Signer {
  readonly key: string;
  readonly cert: string;
}

const settingsOf = (validity: Validity) =>
  ({ keyType: 'ec', algorithm: 'sha256', notAfterDate: new Date(Date.now() + 86_400_000), ...validity }) as const;

/** Creates a root authority. */
export function certificateAuthority(validity: Validity = {}): Promise<CertificateAuthority> {
  return authorityOf(validity, undefined);
}

async function authorityOf(
  validity: Validity,
  parent: { readonly signer: Signer; readonly root: string; readonly chain: string } | undefined,
): Promise<CertificateAuthority> {
  const subject = [{ name: 'commonName', value: randomUUID() }];
  const create = (period: Validity, keyPair?: { privateKey: string; publicKey: string }) =>
    generate(subject, {
      ...settingsOf(period),
      ...(parent && { ca: parent.signer }),
      ...(keyPair && { keyPair }),
      extensions: [{ name: 'basicConstraints', cA: true }],
    });
  const own = await create(validity);
  const signer = { key: own.private, cert: own.cert };
  const root = parent?.root ?? own.cert;
  const chain = parent === undefined ? '' : `\n${own.cert}${parent.chain}`;
  return {
    async issue(name, period = {}) {
      const { cert, private: key } = await generate([{ name: 'commonName', value: 'test certificate' }], {
        ...settingsOf(period),
        ca: signer,
        extensions: [{ name: 'subjectAltName', altNames: [alternativeName(name)] }],
      });
      return { ca: root, cert: cert + chain, key };
    },
    intermediate: (period = {}) => authorityOf(period, { signer, root, chain }),
    reissued: async (period = {}) => (await create(period, { privateKey: own.private, publicKey: own.public })).cert,
  };
}

/** Returns a name as the right kind of subject alternative name. */
export function alternativeName(name: string): { type: 7; ip: string } | { type: 2 | 6; value: string } {
  return isIP(name) === 0 ? { type: name.includes(':') ? 6 : 2, value: name } : { type: 7, ip: name };
}
