import { isPaxakosError, type MapsOptions, startReplica } from 'paxakos';

const maps: MapsOptions<{ payments: { receipt: string | null } }> = { payments: true };
const replica = await startReplica({ storage: 'payment-data', maps });
const { payments } = replica.maps;
const ttlMs = 24 * 3_600_000;

/** Charges once for each key. A repetition within a day gets the first receipt. */
async function pay(key: string, charge: () => Promise<string>): Promise<string> {
  try {
    await payments.set(key, { receipt: null }, { if: 'absent', ttlMs });
  } catch (error) {
    if (!isPaxakosError(error, 'PAXAKOS_MAP_CONFLICT')) throw error;
    return (await payments.get(key))?.value.receipt ?? 'in progress';
  }
  const receipt = await charge();
  // The key keeps its deadline. If it has expired or was deleted meanwhile, it gets a new one.
  await payments.set(key, { receipt }, { keepTtl: true, ttlMs });
  return receipt;
}

let charges = 0;
const charge = async (): Promise<string> => `receipt ${++charges}`;
console.log(await pay('order-17', charge));
console.log(await pay('order-17', charge));
await replica.stop();
