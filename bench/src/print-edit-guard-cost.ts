// Prints what the guard against edits adds to the appends of a sole member, which has no network to hide it. The runs alternate.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { applyWith, defineMember, type LogEntry, type PaxakosNode, StateMap, startNode } from 'paxakos';

type Pay = LogEntry<'pay', { to: string }, { balance: number }>;

const loads = [
  { callers: 1, appends: 300 },
  { callers: 256, appends: 15_000 },
];

function bank(stored?: StateMap<number>) {
  const balances = new StateMap(stored);
  const pay = ({ to }: Pay) => {
    const balance = (balances.get(to) ?? 0) + 1;
    balances.set(to, balance);
    return { balance };
  };
  return { apply: applyWith<Pay>({ pay }), freeze: () => balances.freeze() };
}

const member = defineMember({ state: { create: bank, thaw: bank } });

/** Resolves to the microseconds of one append. */
async function run(
  node: Pick<PaxakosNode<Pay>, 'append'>,
  callers: number,
  appends: number,
): Promise<Record<'processor' | 'elapsed', number>> {
  const [usage, begunAt] = [process.cpuUsage(), performance.now()];
  let left = appends;
  const call = async (): Promise<void> => {
    while (left-- > 0)
      await (await node.append({ id: crypto.randomUUID(), type: 'pay', to: `a${left % 100}` })).applied();
  };
  await Promise.all(Array.from({ length: callers }, call));
  const { user, system } = process.cpuUsage(usage);
  return { processor: (user + system) / appends, elapsed: ((performance.now() - begunAt) * 1_000) / appends };
}

const median = (values: readonly number[]): string =>
  (values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0).toFixed(1);

export async function printEditGuardCost(pairs: number): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'paxakos-bench-'));
  const start = (id: string, flags: object) =>
    startNode({
      id,
      members: [id],
      transport: `memory:${id}`,
      storage: join(folder, id),
      member,
      flags,
      logger: false,
    });
  const [off, on] = [await start('off', { editGuard: false }), await start('on', {})];

  try {
    for (const { callers, appends } of loads) {
      const results = [];
      for (let pair = 0; pair < pairs; pair += 1) {
        const first = pair % 2 === 0 ? await run(off, callers, appends) : undefined;
        results.push({ guarded: await run(on, callers, appends), plain: first ?? (await run(off, callers, appends)) });
      }
      for (const time of ['processor', 'elapsed'] as const) {
        const percent = median(results.map(({ guarded, plain }) => (guarded[time] / plain[time] - 1) * 100));
        console.log(
          `${callers} at once, ${time} time: ${median(results.map(({ plain }) => plain[time]))} µs; the guard adds ${percent} %`,
        );
      }
    }
  } finally {
    await Promise.all([off.stop(), on.stop()]);
    rmSync(folder, { recursive: true });
  }
}
