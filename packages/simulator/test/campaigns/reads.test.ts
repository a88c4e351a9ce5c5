// Goal: under every fault, a linearizable read sees each round that any node knew to be committed when the read began. Method: all nodes
// read many times a second, so that their queries overlap each other and the commits. SEEDS sets the number of seeds, and FROM the first
// seed.
import type { ApplyContext, LogEntry, PaxakosNode } from '@paxakos/core';
import { isVerifying, seedCount } from '@paxakos/testing';
import test from 'ava';
import { campaign, type DriveContext } from '../../src/index.ts';

/** The maximum number of reads in progress on one node. */
const pendingMax = 8;

/** Reads on all nodes of one run. */
class Readers {
  #committed = 0;
  /** Returns the time until a node's next read, in milliseconds. */
  readonly #pauseMs: (random: DriveContext['random']) => number;
  isReading = true;

  constructor(pauseMs: (random: DriveContext['random']) => number) {
    this.#pauseMs = pauseMs;
  }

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
      if (this.isReading && pending < pendingMax) void read();
      clock.after(this.#pauseMs(random), next);
    };
    next();
  }
}

test('H19, H20, H30: frequent linearizable reads miss no committed round under faults', async (t) => {
  t.timeout(3_600_000);
  const newReaders = (): Readers => new Readers((random) => random.between(0, random.chance(0.5) ? 5 : 150));
  let readers = newReaders();
  const { failures, unmet } = await campaign({
    from: Number(process.env['FROM'] ?? 0),
    seeds: seedCount(10, 2),
    failuresMax: 1,
    requires: ['a frequent read is served', 'a mandate is extended to another cluster'],
    drive: (node, context) => readers.begin(node as PaxakosNode, context),
    onResult() {
      readers = newReaders();
      return true;
    },
  });
  t.deepEqual(
    failures.map(({ seed, violation }) => [seed, violation]),
    [],
  );
  if (isVerifying) t.deepEqual(unmet, []);
});

/** Makes `member` the only member. Without `member`, the entry changes nothing. */
type Shrink = LogEntry<'shrink', { readonly member?: string }>;

const shrinkingState = {
  apply({ member }: Shrink, { setMembers }: ApplyContext): void {
    if (member !== undefined) setMembers([{ id: member }]);
  },
  freeze: () => 0,
};

/** Makes a leader the only member at a random time. From then on, all nodes read, and that leader appends for a moment. */
function shrinkOnce(node: PaxakosNode, readers: Readers, { clock, isHealed, random }: DriveContext): void {
  const append = (entry: Shrink): void => void node.append(entry).catch(() => {});
  const appendMore = (left: number): void => {
    append({ id: `after ${left}`, type: 'shrink' });
    if (left > 0) clock.after(random.between(0, 8), () => appendMore(left - 1));
  };
  const shrink = (): void => {
    if (isHealed() || readers.isReading) return;
    if (node.status !== 'leading') return void clock.after(4, shrink);
    readers.isReading = true;
    append({ id: 'shrink', type: 'shrink', member: node.id });
    appendMore(50);
  };
  clock.after(random.between(300, 1_300), shrink);
}

// The other campaigns change one member at a time, so the majorities of two consecutive clusters always overlap.
if (isVerifying)
  test('H30: linearizable reads miss no committed round while two of three members leave at once', async (t) => {
    t.timeout(3_600_000);
    const newReaders = (): Readers =>
      Object.assign(new Readers((random) => random.between(0, 8)), { isReading: false });
    let readers = newReaders();
    const seeds = seedCount(300, 40);
    const { failures, unmet } = await campaign({
      seeds,
      failuresMax: seeds,
      nodes: 3,
      horizonMs: 1_500,
      requires: ['a frequent read is served', 'a mandate is extended to another cluster'],
      state: () => ({ create: () => shrinkingState, thaw: () => shrinkingState }),
      workload: (id): Shrink => ({ id, type: 'shrink' }),
      // The faults are planned for three members, so they may destroy the disk of the only one. Such a run cannot make progress.
      unchecked: ['progress'],
      drive(node, context) {
        readers.begin(node as PaxakosNode, context);
        shrinkOnce(node as PaxakosNode, readers, context);
      },
      onResult() {
        readers = newReaders();
        return true;
      },
    });
    const violations = failures.map(({ seed, violation }) => ({ seed, ...violation }));
    t.deepEqual(
      violations.filter(({ checker }) => checker !== 'liveness'),
      [],
    );
    t.true(failures.length < seeds / 20, `${failures.length} runs made no progress`);
    t.deepEqual(unmet, []);
  });
