import { isPaxakosError, type MapsOptions, startReplica } from 'paxakos';

const maps: MapsOptions<{ payments: { receipt: string | null } }> = { payments: true };
const replica = await startReplica({ storage: 'payment-data', maps });
const { payments } = replica.maps;

/** Charges once for each key. A repetition within a day gets the first receipt. */
async function pay(key: string, charge: () => Promise<string>): Promise<string> {
  try {
    await payments.set(key, { receipt: null }, { if: 'absent', ttlMs: 24 * 3_600_000 });
  } catch (error) {
    if (!isPaxakosError(error, 'PAXAKOS_MAP_CONFLICT')) throw error;
    return (await payments.get(key))?.value.receipt ?? 'in progress';
  }
  const receipt = await charge();
  // Without keepTtl, the key would stay for ever.
  await payments.set(key, { receipt }, { keepTtl: true });
  return receipt;
}

let charges = 0;
const charge = async (): Promise<string> => `receipt ${++charges}`;
console.log(await pay('order-17', charge));
console.log(await pay('order-17', charge));
await replica.stop();
