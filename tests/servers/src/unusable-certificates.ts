import { type CertificateAuthority, certificateAuthority } from './certificate-authority.ts';

type Issued = Awaited<ReturnType<CertificateAuthority['issue']>>;

interface Unusable {
  /** The certificates of the node. */
  readonly own: Issued;
  /** The certificates of the other side, for the name `127.0.0.1`. */
  readonly other: Issued;
  /** What the node must say. */
  readonly problem: RegExp;
}

const past = { notBeforeDate: new Date('2020-01-01'), notAfterDate: new Date('2021-02-03T04:05:06Z') };
const future = { notBeforeDate: new Date('2140-02-03T04:05:06Z'), notAfterDate: new Date('2141-01-01') };

/** Resolves to each kind of certificate or key with which the node `a` cannot connect, by title. */
export async function unusableCertificates(): Promise<Readonly<Record<string, Unusable>>> {
  const authority = await certificateAuthority();
  const [good, other] = [await authority.issue('a'), await authority.issue('127.0.0.1')];
  const kind = (own: Issued, problem: RegExp): Unusable => ({ own, other, problem });
  const oldRoot = await authority.reissued(past);
  return {
    expired: kind(
      await authority.issue('a', past),
      /certificate of this node \("CN=test certificate" in tls\.cert\) expired at 2021-02-03T04:05:06Z: renew it/,
    ),
    early: kind(await authority.issue('a', future), /of this node .* not valid before 2140-02-03T04:05:06Z: check the/),
    intermediate: kind(
      await (await authority.intermediate(past)).issue('a'),
      /authority "CN=[\w-]+" in tls\.cert expired at 2021-02-03T04:05:06Z/,
    ),
    root: kind({ ...good, ca: oldRoot }, /authority "CN=[\w-]+" in tls\.ca expired at 2021-02-03T04:05:06Z/),
    otherKey: kind({ ...good, key: other.key }, /tls\.key does not belong to the certificate of this node/),
    noKey: kind({ ...good, key: good.cert }, /tls\.key is damaged, encrypted or no private key/),
  };
}
