import { setTimeout as sleep } from 'node:timers/promises';
import { isPaxakosError, type MapsOptions, startReplica } from 'paxakos';

const maps: MapsOptions<{ payments: { receipt: string | null } }> = { payments: true };
const replica = await startReplica({ storage: 'payment-data', maps, locks: { freeOnDeath: true } });
const { payments } = replica.maps;
// A key lasts for a day from its first attempt.
const expiry = { ttlMs: 24 * 3_600_000, keepTtl: true };

/** Charges once for each key. A repetition gets the first receipt, or 'in progress' while an attempt lives. */
async function pay(key: string, charge: (isInDoubt: boolean) => Promise<string>): Promise<string> {
  async function attempt(): Promise<string> {
    const earlier = await payments.get(key);
    if (earlier?.value.receipt) return earlier.value.receipt;
    const { version } = await payments.set(key, { receipt: null }, { if: earlier?.version, ...expiry });
    // A live attempt would hold the lock. So a key without a receipt belongs to a dead one.
    const receipt = await charge(earlier !== undefined);
    await payments.set(key, { receipt }, { if: version, ...expiry });
    return receipt;
  }
  return await replica.locks.using(`payment/${key}`, attempt, { waitMs: 0 }).catch(async (error: unknown) => {
    if (!isPaxakosError(error, 'PAXAKOS_LEASE_TIMEOUT')) throw error;
    return (await payments.get(key))?.value.receipt ?? 'in progress';
  });
}

async function charge(isInDoubt: boolean): Promise<string> {
  console.log(isInDoubt ? 'asks the bank what a dead attempt has charged' : 'charges');
  await sleep(Number(process.argv[2] ?? 0));
  return 'receipt 1';
}
console.log(await pay('order-17', charge));
await replica.stop();
