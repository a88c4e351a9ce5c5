// Goal: under every fault, a linearizable read sees each round that any node knew to be committed when the read began. Method: all nodes
// read many times a second, so that their queries overlap each other and the commits. SEEDS sets the number of seeds, and FROM the first
// seed.
import type { PaxakosNode } from '@paxakos/core';
import test from 'ava';
import { campaign, type DriveContext } from '../../src/index.ts';

/** The maximum number of reads in progress on one node. */
const pendingMax = 8;

/** Reads on all nodes of one run. */
class Readers {
  #committed = 0;

  begin(node: PaxakosNode, { clock, count, isHealed, random, reportViolation }: DriveContext): void {
    let pending = 0;
    node.on('commit', ({ round }) => {
      this.#committed = Math.max(this.#committed, round);
    });
    const read = async (): Promise<void> => {
      const floor = this.#committed;
      pending += 1;
      const round = await node.read((_, at) => at, { consistency: 'linearizable' }).catch(() => undefined);
      pending -= 1;
      if (round === undefined) return;
      count('a frequent read is served');
      if (round < floor) reportViolation(`a read saw round ${round}, but round ${floor} was committed`);
    };
    const next = (): void => {
      if (isHealed()) return;
      if (pending < pendingMax) void read();
      clock.after(random.between(0, random.chance(0.5) ? 5 : 150), next);
    };
    next();
  }
}

test('H19, H20, H30: frequent linearizable reads miss no committed round under faults', async (t) => {
  t.timeout(3_600_000);
  let readers = new Readers();
  const { failures, unmet } = await campaign({
    from: Number(process.env['FROM'] ?? 0),
    seeds: Number(process.env['SEEDS'] ?? 10),
    failuresMax: 1,
    requires: ['a frequent read is served', 'a mandate is extended to another cluster'],
    drive: (node, context) => readers.begin(node as PaxakosNode, context),
    onResult() {
      readers = new Readers();
      return true;
    },
  });
  t.deepEqual(
    failures.map(({ seed, violation }) => [seed, violation]),
    [],
  );
  t.deepEqual(unmet, []);
});
