import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ScheduleStatus } from 'paxakos';
import { ChildProgram } from '../processes/child-program.ts';
import { type JobEvent, judged, type Pause, policies } from './schedule-policies.ts';
import type { ScheduleRequest } from './schedule-process.ts';

const program = new URL('./schedule-process.js', import.meta.url);
const ids = ['a', 'b', 'c'];
const names = Object.keys(policies);
/** The duration of a lock. A killed or paused process stays away for longer. */
const durationMs = 3_000;
const absenceMs = 4_500;
const pollMs = 50;
const waitMsMax = 120_000;

/** Three processes that run the same schedules. */
class ScheduleDrill {
  readonly pauses: Pause[] = [];
  readonly #root = mkdtempSync(join(tmpdir(), 'paxakos-drill-'));
  readonly #journal = join(this.#root, 'journal');
  readonly #log = join(this.#root, 'log');
  readonly #processes = new Map<string, ChildProgram<ScheduleRequest>>();

  constructor() {
    for (const file of [this.#journal, this.#log]) writeFileSync(file, '');
  }

  get events(): readonly JobEvent[] {
    const lines = readFileSync(this.#journal, 'utf8').split('\n').slice(0, -1);
    return lines.map((line) => JSON.parse(line) as JobEvent);
  }

  process(id: string): ChildProgram<ScheduleRequest> {
    return this.#processes.get(id) as ChildProgram<ScheduleRequest>;
  }

  async start(id: string): Promise<void> {
    this.#processes.set(id, new ChildProgram(id, program));
    await this.process(id).ask({
      type: 'start',
      id,
      ids,
      root: this.#root,
      journal: this.#journal,
      log: this.#log,
      durationMs,
    });
  }

  /** Resolves to the next event of a schedule that `fits`. A slow machine may first have to work off a backlog. */
  async next(name: string, fits = ({ type }: JobEvent): boolean => type === 'start'): Promise<JobEvent> {
    const own = (): readonly JobEvent[] => this.events.filter((event) => event.name === name);
    let seen = own().length;
    for (let movedAt = performance.now(); performance.now() < movedAt + waitMsMax; await sleep(pollMs)) {
      const fresh = own().slice(seen);
      const found = fresh.find(fits);
      if (found !== undefined) return found;
      seen += fresh.length;
      if (fresh.length > 0) movedAt = performance.now();
    }
    const log = readFileSync(this.#log, 'utf8').slice(-4_000);
    throw new Error(`the schedule "${name}" has stood still for ${waitMsMax} ms. The processes have logged:\n${log}`);
  }

  /** Restarts all processes in turn while a schedule is paused, kills one, and pauses one. Most of these faults hit a run of the schedule `name`. */
  async round(name: string): Promise<void> {
    await this.next('paused');
    const calledAt = Date.now();
    await this.process('a').ask({ type: 'pause' });
    const from = Date.now();
    if (name !== 'paused') await this.next(name);
    for (const id of ids) {
      await this.process(id).ask({ type: 'stop' });
      await this.process(id).ended;
      await this.start(id);
    }
    const to = Date.now();
    await this.process('b').ask({ type: 'resume' });
    this.pauses.push({ calledAt, from, to, endedAt: Date.now() });
    const killed = await this.next(name);
    await this.process(killed.id).kill();
    await sleep(Math.random() * absenceMs);
    await this.start(killed.id);
    const paused = await this.next(name);
    // Some pauses begin between two runs, or during a claim.
    if (Math.random() < 0.3) await sleep(800 + Math.random() * 200);
    this.process(paused.id).signal('SIGSTOP');
    await sleep(absenceMs);
    this.process(paused.id).signal('SIGCONT');
  }

  async close(): Promise<void> {
    await Promise.all([...this.#processes.values()].map((child) => child.kill()));
    rmSync(this.#root, { recursive: true, force: true });
  }
}

/**
 * Runs schedules of one tick a second in three processes, with rounds of faults until `seconds` have passed. Resolves to a report. Rejects
 * if a tick ran twice or is missing, beyond what the options of its schedule allow.
 */
export async function drillSchedules(seconds: number): Promise<string> {
  const drill = new ScheduleDrill();
  try {
    await Promise.all(ids.map((id) => drill.start(id)));
    let rounds = 0;
    for (const endsAt = performance.now() + seconds * 1_000; rounds === 0 || performance.now() < endsAt; rounds += 1)
      await drill.round(names.at(-1 - (rounds % names.length)) as string);
    const endedAt = Date.now();
    const lasts = await Promise.all(
      names.map((name) => drill.next(name, ({ type, tick }) => type === 'end' && tick > endedAt)),
    );
    const statuses = (await drill.process('a').ask({ type: 'list' })) as readonly ScheduleStatus[];
    const verdicts = lasts.map(({ name, tick }) =>
      judged(
        statuses.find((status) => status.name === name) as ScheduleStatus,
        drill.events,
        tick,
        name === 'paused' ? drill.pauses : [],
      ),
    );
    const head = `${rounds} rounds, each with a rolling restart, a kill and a pause of ${absenceMs} ms`;
    const report = [head, ...verdicts.map(({ summary }) => summary)].join('\n');
    const problems = verdicts.flatMap((verdict) => verdict.problems);
    if (problems.length > 0) throw new Error([...problems, report].join('\n'));
    return report;
  } finally {
    await drill.close();
  }
}
