import { randomUUID } from 'node:crypto';
import { isIP } from 'node:net';
import { generate } from 'selfsigned';

/** Issues certificates for mutual TLS. */
export interface CertificateAuthority {
  /** Resolves to a certificate for a DNS name, an IP address or a URI, its key, and the certificate of the authority, as PEM text. */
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
      const { cert, private: key } = await generate([{ name: 'commonName', value: 'test certificate' }], {
        ...common,
        ca: { key: root.private, cert: root.cert },
        extensions: [{ name: 'subjectAltName', altNames: [alternativeName(name)] }],
      });
      return { ca: root.cert, cert, key };
    },
  };
}

/** Returns a name as the right kind of subject alternative name. */
export function alternativeName(name: string): { type: 7; ip: string } | { type: 2 | 6; value: string } {
  return isIP(name) === 0 ? { type: name.includes(':') ? 6 : 2, value: name } : { type: 7, ip: name };
}
