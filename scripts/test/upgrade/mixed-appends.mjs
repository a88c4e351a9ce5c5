// Three members and two clients of two releases, in one process on a virtual clock. All five append numbers without waiting.
import { memoryNetwork } from '@paxakos/core/memory';
import { flushMicrotasks, seeded, TestClock, TestDisk } from '@paxakos/testing';

export const memberIds = ['a', 'b', 'c'];
const clientIds = ['x', 'y'];
const largeTexts = [70_000, 140_000, 300_000].map((bytes) => 'x'.repeat(bytes));

/** The state lists the numbers of each process in the order of their effect. The schema refuses an entry with `isInvalid`. */
function memberOf({ applyWith, defineMember }, isAsync) {
  const journal = (lines = {}) => ({
    apply: applyWith({
      note({ by, n }) {
        lines[by] ??= [];
        lines[by].push(n);
      },
    }),
    freeze: () => structuredClone(lines),
  });
  const check = (value) => (value.isInvalid ? { issues: [{ message: 'is invalid' }] } : { value });
  return defineMember({
    state: { create: () => journal(), thaw: journal },
    schemas: { note: { '~standard': { version: 1, validate: isAsync ? async (value) => check(value) : check } } },
    queries: { lines: (state) => state.freeze() },
  });
}

export class MixedAppends {
  clock = new TestClock();
  /** Each append so far. Its `result` is `'open'`, `'success'`, `'killed'` or the code of its error. */
  calls = [];
  /** The running processes by their ids. A restarted member is a new process, with an order of its own. */
  processes = new Map();
  #releases;
  #members;
  #disks = new Map(memberIds.map((id) => [id, new TestDisk()]));
  #lives = 0;

  /** `releases` has the exports of `paxakos` as `former` and `present`. */
  constructor(releases, seed) {
    this.random = seeded(seed);
    this.network = memoryNetwork({ clock: this.clock.view(), random: this.#fork() });
    this.#releases = releases;
    const isAsync = this.random() < 0.3;
    this.#members = { former: memberOf(releases.former, isAsync), present: memberOf(releases.present, isAsync) };
  }

  below(limit) {
    return Math.floor(this.random() * limit);
  }

  pick(items) {
    return items[this.below(items.length)];
  }

  #fork() {
    return seeded(this.below(2 ** 32));
  }

  /** Starts all five, with at least one of each release. */
  async startAll() {
    const mask = 1 + this.below(2 ** 5 - 2);
    const releaseOf = (id) => ((mask >> [...memberIds, ...clientIds].indexOf(id)) & 1 ? 'present' : 'former');
    for (const id of memberIds) await this.start(id, releaseOf(id));
    await this.clock.until(() => memberIds.every((id) => this.processes.get(id).api.participation.type === 'active'));
    for (const id of clientIds) await this.start(id, releaseOf(id));
  }

  async start(id, release) {
    const [clock, transport] = [this.clock.view(), this.network.transport(id)];
    const member = this.#members[release];
    const options = { id, members: memberIds, member, clock, transport, random: this.#fork(), logger: false };
    const { connect, startNode } = this.#releases[release];
    const api = memberIds.includes(id)
      ? await startNode({ ...options, storage: this.#disks.get(id).storage() })
      : await this.#connected(connect(options));
    this.#lives += 1;
    this.processes.set(id, { name: `${id}${this.#lives} (${release})`, release, api, clock, transport });
  }

  /** `connect` needs the clock, but the clock must not run on while a module loads. */
  async #connected(connecting) {
    await flushMicrotasks();
    return await this.clock.run(connecting);
  }

  async stop(id) {
    const { api } = this.processes.get(id);
    this.processes.delete(id);
    await this.clock.run(api.stop());
  }

  async kill(id) {
    const { clock, name, transport } = this.processes.get(id);
    this.processes.delete(id);
    for (const call of this.calls) if (call.by === name && call.result === 'open') call.result = 'killed';
    clock.kill();
    this.#disks.get(id).crash();
    await transport.close();
  }

  /** Makes up to 10 appends at once. With `hasFailures`, some are aborted and some are invalid. */
  burst(process, hasFailures) {
    for (let left = 1 + this.below(10); left > 0; left -= 1) {
      const call = {
        by: process.name,
        n: this.calls.length,
        isOrdered: process.release === 'former' || this.random() >= 0.25,
        isInvalid: hasFailures && this.random() < 0.05,
        result: 'open',
      };
      const text = this.random() < 0.06 ? this.pick(largeTexts) : '';
      const options = call.isOrdered ? {} : { ordered: false };
      if (hasFailures && this.random() < 0.1) {
        const aborting = new AbortController();
        process.clock.after(this.below(this.pick([10, 100, 2_000])), () => aborting.abort());
        options.signal = aborting.signal;
      }
      const { by, isInvalid, n } = call;
      const end = (fields) => call.result === 'open' && Object.assign(call, fields);
      this.calls.push(call);
      process.api.append({ id: String(n), type: 'note', by, n, isInvalid, text }, options).then(
        () => end({ result: 'success' }),
        (error) => end({ result: error.code ?? String(error), effect: error.effect }),
      );
    }
  }

  /** Lets the running processes make bursts, until the returned function is called. */
  startLoad(hasFailures) {
    const clock = this.clock.view();
    const next = () => {
      this.burst(this.pick([...this.processes.values()]), hasFailures);
      clock.after(this.below(this.pick([10, 100, 800])), next);
    };
    next();
    return () => clock.kill();
  }
}
