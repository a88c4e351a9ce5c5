import { randomUUID } from 'node:crypto';
import { generate } from 'selfsigned';

/** Issues certificates for mutual TLS. */
export interface CertificateAuthority {
  /** Resolves to a certificate for a DNS name, its key, and the certificate of the authority, as PEM text. */
  issue(name: string): Promise<{ readonly ca: string; readonly cert: string; readonly key: string }>;
}

/** Creates an authority whose certificates are valid for one day. */
export async function certificateAuthority(): Promise<CertificateAuthority> {
  const common = { keyType: 'ec', algorithm: 'sha256', notAfterDate: new Date(Date.now() + 86_400_000) } as const;
  const root = await generate([{ name: 'commonName', value: randomUUID() }], {
    ...common,
    extensions: [{ name: 'basicConstraints', cA: true }],
  });
  return {
    async issue(name) {
      const { cert, private: key } = await generate([{ name: 'commonName', value: 'node' }], {
        ...common,
        ca: { key: root.private, cert: root.cert },
        extensions: [{ name: 'subjectAltName', altNames: [{ type: 2, value: name }] }],
      });
      return { ca: root.cert, cert, key };
    },
  };
}
