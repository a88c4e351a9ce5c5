// Goal: `node.locks` is a safe lock (H26). A resource that checks fencing tokens never sees two owners at once, even if holders are
// killed, or suspended until their lease has expired. Method: eight workers in three processes compete for one lease.
// Each process is suspended after it has checked its lease, but before it uses the resource. It is resumed once another worker
// has used the resource. Some holders are killed with SIGKILL. A second resource does not check tokens, and shows that owners
// would otherwise overlap.
import { setTimeout as sleep } from 'node:timers/promises';
import { dataFolder, livenessMs } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { LockProcess, type LockReport, lockMembers } from './lock-process.ts';
import { LockResource } from './lock-resource.ts';

const workers: readonly (readonly string[])[] = [
  ['w1', 'w2', 'w3'],
  ['w4', 'w5', 'w6'],
  ['w7', 'w8'],
];

/** Three processes, the two resources that they use, and the reports of all uses. */
class LockCluster {
  readonly fenced: LockResource = new LockResource(true);
  readonly open: LockResource = new LockResource(false);
  readonly processes: readonly LockProcess[];
  readonly acts: { readonly owner: string; readonly worker: string; readonly from: LockProcess }[] = [];
  readonly ownerOf: Map<number, string> = new Map();
  readonly problems: string[] = [];
  readonly suspended: { readonly owner: string; readonly from: LockProcess }[] = [];
  losses = 0;

  constructor(t: ExecutionContext) {
    const data = dataFolder(t);
    const bus = `tcp+unix://${dataFolder(t)}`;
    const listener = (report: LockReport, from: LockProcess): void => this.#on(report, from);
    this.processes = lockMembers.map(
      ({ id }, at) => new LockProcess(t, { id, data, bus, workers: workers[at] ?? [] }, listener),
    );
  }

  #on(report: LockReport, from: LockProcess): void {
    if (report.type === 'suspending') this.suspended.push({ owner: report.owner, from });
    if (report.type === 'lost') this.losses += 1;
    if (report.type !== 'act') return;
    const { owner, worker, token } = report;
    const known = this.ownerOf.get(token) ?? owner;
    if (known !== owner) this.problems.push(`token ${token} belongs to both ${known} and ${owner}`);
    this.ownerOf.set(token, owner);
    this.open.use(owner, token);
    if (this.fenced.use(owner, token)) this.acts.push({ owner, worker, from });
  }

  /** Waits until `isSo` returns `true`. Rejects if no worker uses the resource for `livenessMs`. */
  async until(what: string, isSo: () => boolean): Promise<void> {
    let [seen, limit] = [this.acts.length, performance.now() + livenessMs];
    while (!isSo()) {
      if (this.acts.length > seen) [seen, limit] = [this.acts.length, performance.now() + livenessMs];
      if (performance.now() > limit) {
        const deaths = this.processes.flatMap((each) => each.deaths).join('; ');
        throw new Error(`${what}: the resource was not used for ${livenessMs} ms; ${seen} uses; ${deaths}`);
      }
      await sleep(5);
    }
  }

  /** Waits until a process other than `than` uses the resource. */
  async othersAct(what: string, than: LockProcess): Promise<void> {
    const from = this.acts.length;
    await this.until(what, () => this.acts.slice(from).some((act) => act.from !== than));
  }
}

test('H26: a resource that checks fencing tokens never sees two owners at once, even if holders are suspended or killed', async (t) => {
  const cluster = new LockCluster(t);
  for (const each of cluster.processes) each.start();
  await cluster.until('every process is active', () => new Set(cluster.acts.map(({ from }) => from)).size === 3);
  for (const [at, each] of cluster.processes.entries()) {
    each.tell('suspend');
    await cluster.until(`${each.id} is suspended`, () => cluster.suspended.length === at + 1);
    await cluster.othersAct(`${each.id} is suspended past the end of its lease`, each);
    const { refusals } = cluster.fenced;
    each.resume();
    await cluster.until(`${each.id} continues, and uses an old token`, () => cluster.fenced.refusals > refusals);
  }
  for (let kills = 0; kills < 2; kills += 1) {
    const from = cluster.acts.length;
    await cluster.until('a worker uses the resource', () => cluster.acts.length > from);
    const victim = cluster.acts.at(-1)?.from as LockProcess;
    await victim.kill();
    await cluster.othersAct(`${victim.id} is killed while it holds the lease`, victim);
    victim.start();
  }
  const from = cluster.acts.length;
  const acting = (): Set<string> => new Set(cluster.acts.slice(from).map(({ worker }) => worker));
  await cluster.until('every worker uses the resource again', () => acting().size === 8);
  t.deepEqual(cluster.problems, []);
  t.deepEqual(
    cluster.processes.flatMap(({ deaths }) => deaths),
    [],
  );
  t.is(cluster.fenced.overlaps, 0);
  t.true(cluster.fenced.refusals >= 3);
  // The resource that does not check tokens must have seen overlapping owners.
  t.true(cluster.open.overlaps >= 3, `${cluster.open.overlaps} overlaps`);
  t.log(
    `${cluster.fenced.uses} uses by ${cluster.ownerOf.size} owners; ${cluster.fenced.refusals} refused; ` +
      `${cluster.open.overlaps} overlaps without the check; ${cluster.losses} losses noticed`,
  );
});
