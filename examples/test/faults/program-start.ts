// The tests of the programs in `src/programs` put this module in the place of `paxakos`. The same programs then run as three members in
// separate processes, and as their clients, so that a signal can hit any member.
import { connect, type MapsOptions, startNode } from 'paxakos';

const [id = '', transport = '', storage = '', lockMs = ''] = process.argv.slice(2);
const members = ['a', 'b', 'c'];

/** Starts a node, or a client if the id is not a member's. */
export async function startReplica({ stopOnSignals }: { stopOnSignals: boolean }): Promise<object> {
  const maps = { config: true } as MapsOptions<{ config: number }>;
  const options = { id, members, transport, stopOnSignals, maps, locks: { durationMs: Number(lockMs) } };
  const started = await (members.includes(id) ? startNode({ ...options, storage, elections: true }) : connect(options));
  console.log(`${id} is up`);
  return started;
}
