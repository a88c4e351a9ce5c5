// Three members and two clients of two releases, in one process on a virtual clock. All five append numbers without waiting.
import { TwoReleases } from './two-releases.mjs';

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

export class MixedAppends extends TwoReleases {
  /** Each append so far. Its `result` is `'open'`, `'success'`, `'killed'` or the code of its error. */
  calls = [];
  #members;

  constructor(releases, seed) {
    super(releases, seed);
    const isAsync = this.random() < 0.3;
    this.#members = { former: memberOf(releases.former, isAsync), present: memberOf(releases.present, isAsync) };
  }

  optionsOf(release) {
    return { member: this.#members[release] };
  }

  kill(id) {
    const { name } = this.processes.get(id);
    for (const call of this.calls) if (call.by === name && call.result === 'open') call.result = 'killed';
    return super.kill(id);
  }

  /** Makes up to 10 appends at once. With `hasFailures`, some are aborted and some are invalid. */
  burst(process, hasFailures) {
    for (let left = 1 + this.below(10); left > 0; left -= 1) {
      const call = {
        by: process.name,
        n: this.calls.length,
        isOrdered: this.random() >= 0.25,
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

/** Returns the calls whose results contradict the state, and those that have taken effect twice or out of order. */
export function flawsOf(calls, lines) {
  const flaws = [];
  const applied = new Set();
  for (const numbers of Object.values(lines)) {
    let last = -1;
    for (const n of numbers) {
      if (applied.has(n)) flaws.push({ flaw: 'took effect twice', ...calls[n] });
      applied.add(n);
      if (!calls[n].isOrdered) continue;
      if (n < last) flaws.push({ flaw: `took effect after ${last}`, ...calls[n] });
      last = Math.max(last, n);
    }
  }
  for (const call of calls) {
    if (call.result === 'success' && !applied.has(call.n)) flaws.push({ flaw: 'is lost', ...call });
    if ((call.effect === 'none' || call.isInvalid) && applied.has(call.n)) flaws.push({ flaw: 'took effect', ...call });
  }
  return flaws;
}
