// Three members and two clients of two releases change one map in all the ways that maps offer, partly under a lock.
import { TwoReleases } from './two-releases.mjs';

const hourMs = 3_600_000;
const epochMs = Date.parse('2027-01-01T00:00:00Z');

/** Each change adds 1 to the key that has its name, or stores a key of its own. */
const changes = {
  set: ({ maps }, id) => maps.m.set(`set/${id}`, 1),
  expiring: ({ maps }, id) => maps.m.set(`expiring/${id}`, 1, { ttlMs: hourMs }),
  increment: ({ maps }) => maps.m.increment('increment'),
  transaction: ({ maps }) => maps.transaction(({ m }) => m.set('transaction', (m.get('transaction') ?? 0) + 1)),
  locked: ({ locks, maps }) => locks.using('counter', () => maps.m.increment('locked')),
};

export const kinds = Object.keys(changes);

export class MixedMaps extends TwoReleases {
  /** Each change so far. Its `result` is `'open'`, `'success'`, `'killed'` or the code of its error. */
  calls = [];

  optionsOf(_release, clock) {
    clock.wallNow = () => epochMs + this.clock.now;
    return { maps: { m: true }, locks: { durationMs: 2_000 } };
  }

  kill(id) {
    const { name } = this.processes.get(id);
    for (const call of this.calls) if (call.by === name && call.result === 'open') call.result = 'killed';
    return super.kill(id);
  }

  change({ api, name }, kind) {
    const call = { by: name, kind, id: this.calls.length, result: 'open' };
    const end = (result) => call.result === 'open' && Object.assign(call, { result });
    this.calls.push(call);
    changes[kind](api, call.id).then(
      () => end('success'),
      (error) => end(error.code ?? String(error)),
    );
  }

  allEnd() {
    return this.clock.until(() => this.calls.every(({ result }) => result !== 'open'), 120_000);
  }

  /** Lets each running process make each kind of change. Resolves to the calls that have failed. */
  async failuresOfEveryChange() {
    const from = this.calls.length;
    for (const process of this.processes.values()) for (const kind of kinds) this.change(process, kind);
    await this.allEnd();
    return this.calls.slice(from).filter(({ result }) => result !== 'success');
  }

  /** Lets the running processes make changes, until the returned function is called. */
  startLoad() {
    const clock = this.clock.view();
    const next = () => {
      this.change(this.pick([...this.processes.values()]), this.pick(kinds));
      clock.after(this.below(this.pick([10, 400])), next);
    };
    next();
    return () => clock.kill();
  }
}

/** Returns each kind of change that the entries of the map show less often than it has succeeded, or more often than it was called. */
export function flawsOf(calls, entries) {
  return kinds.flatMap((kind) => {
    const called = calls.filter((call) => call.kind === kind);
    const succeeded = called.filter(({ result }) => result === 'success').length;
    const shown = entries.filter(({ key }) => key.startsWith(kind)).reduce((sum, { value }) => sum + value, 0);
    return shown >= succeeded && shown <= called.length ? [] : [{ kind, called: called.length, succeeded, shown }];
  });
}
