import { randomUUID } from 'node:crypto';
import { mkdtemp, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { generate } from 'selfsigned';
import { alternativeName } from './certificate-authority.ts';

/** A self-signed certificate, as PEM text and as files. */
export interface Certificates {
  readonly certificate: string;
  readonly key: string;
  readonly certificateFile: string;
  readonly keyFile: string;
  /** The folder that contains the files. The caller must delete it. */
  readonly folder: string;
}

/** Creates a certificate that is valid for one day, and for exactly one name. A second name would hide a check of the wrong one. */
export async function certificates(name = '127.0.0.1'): Promise<Certificates> {
  const folder = await mkdtemp(join(tmpdir(), 'paxakos-tls-'));
  const { cert, private: key } = await generate([{ name: 'commonName', value: randomUUID() }], {
    keyType: 'ec',
    notAfterDate: new Date(Date.now() + 86_400_000),
    extensions: [
      { name: 'basicConstraints', cA: true },
      { name: 'subjectAltName', altNames: [alternativeName(name)] },
    ],
  });
  const certificateFile = join(folder, 'certificate.pem');
  const keyFile = join(folder, 'key.pem');
  await writeFile(certificateFile, cert);
  await writeFile(keyFile, key, { mode: 0o600 });
  return { certificate: cert, key, certificateFile, keyFile, folder };
}
