// Members and clients set keys with a time to live, and look at them with each kind of read and condition, while the wall clocks step.
import { feedRegistryOf } from '@paxakos/coordination/internal';
import { memberIds, TwoReleases } from './two-releases.mjs';

const epochMs = Date.parse('2027-01-01T00:00:00Z');
/** A member takes the dates of keys from a poll of the clocks for at most this long. */
const readingMs = 60_000;
/** The time in which a member catches up after a disturbance, and sees each key. */
const catchUpMs = 3_000;

const isConflict = (error) => (error.code === 'PAXAKOS_MAP_CONFLICT' ? false : Promise.reject(error));

/** Each look resolves to true if it has found the key. Those that change the key are its last ones. */
const reads = {
  get: async ({ m }, { key }) => (await m.get(key)) !== undefined,
  getMany: async ({ m }, { key }) => (await m.getMany([key]))[0] !== undefined,
  getExpiry: async ({ m }, { key }) => (await m.getExpiry(key)) !== undefined,
  entries: async ({ m }, { key }) => (await m.entries({ prefix: key })).length > 0,
  transaction: (maps, { key }) => maps.transaction(({ m }) => m.get(key) !== undefined),
};
const changes = {
  absent: async ({ m }, { key }) => !(await m.set(key, 0, { if: 'absent', ttlMs: 1 }).catch(isConflict)),
  unchanged: ({ m }, { key, version }) => m.delete(key, { if: version }).then(() => true, isConflict),
  increment: async ({ m }, { key }) => (await m.increment(key, 1, { ttlMs: 1 })) > 1,
};

export class MixedExpiry extends TwoReleases {
  /** The error of each member's wall clock, and the history of these errors. */
  wrongMs = { a: 0, b: 0, c: 0 };
  #history = [{ until: Number.POSITIVE_INFINITY, errors: [0, 0, 0] }];
  /** The time for which the monotonic clocks have stood still, because the machine was suspended. */
  suspendedMs = 0;
  /** The last time at which a member was down or cut off. */
  disturbedAt = 0;
  keys = [];
  looks = [];
  #starting;
  #count = 0;

  start(id, release, more) {
    this.#starting = id;
    return super.start(id, release, more);
  }

  optionsOf(_release, clock) {
    const id = this.#starting;
    clock.wallNow = () => epochMs + this.clock.now + (this.wrongMs[id] ?? 0);
    clock.now = () => this.clock.now - this.suspendedMs;
    return { maps: { m: true, cache: true } };
  }

  /** Starts a sole member, and a client with a read cache. */
  async startCached() {
    await this.start('a', 'present', { members: ['a'] });
    const registry = Object.assign(feedRegistryOf({ node: this.processes.get('a').api }), { isIsolated: true });
    const feed = { id: 1, onBytes() {}, catchUp: () => true };
    registry.add(feed.id, (bytes) => feed.onBytes(bytes) ?? true);
    const localMember = { currentFeed: () => feed, explain: (problem) => problem, onFailure() {} };
    await this.start('x', 'present', { members: ['a'], localMember });
  }

  step(id, wrongMs) {
    this.wrongMs[id] = wrongMs;
    this.#history.at(-1).until = this.clock.now;
    const errors = memberIds.map((each) => this.wrongMs[each]).sort((one, other) => one - other);
    this.#history.push({ until: Number.POSITIVE_INFINITY, errors });
  }

  /** Returns each sorted list of errors that the clocks have had between two times. */
  #errorsIn(from, to) {
    const began = (at) => this.#history[at - 1]?.until ?? 0;
    return this.#history.filter(({ until }, at) => until >= from && began(at) <= to).map(({ errors }) => errors);
  }

  flood() {
    const { cache } = this.pick([...this.processes.values()]).api.maps;
    const ttlMs = 1_000 + this.below(4_000);
    for (let at = 0; at < 6_000; at += 1) cache.set(`${this.#count++}`, 0, { ttlMs }).catch(() => {});
  }

  #set({ api }) {
    const key = { key: `${this.#count++}.`, ttlMs: 50 + this.below(this.pick([1_000, 8_000, 30_000])), open: 0 };
    const calledAt = this.clock.now;
    api.maps.m.set(key.key, 1, { ttlMs: key.ttlMs }).then(
      ({ version }) => this.keys.push(Object.assign(key, { version, calledAt, setAt: this.clock.now })),
      () => {},
    );
  }

  #look(process) {
    const { now } = this.clock;
    this.keys = this.keys.filter(({ isChanged, setAt, ttlMs }) => !isChanged && now < setAt + ttlMs + 20_000);
    const distanceOf = ({ setAt, ttlMs }) => Math.abs(setAt + ttlMs + 500 - now);
    const near = this.keys.filter((each) => distanceOf(each) < 1_000);
    const key = this.pick(near.length > 0 && this.random() < 0.6 ? near : this.keys);
    if (key === undefined) return;
    key.isChanged = key.open === 0 && this.random() < 0.1;
    const [kind, look] = this.pick(Object.entries(key.isChanged ? changes : reads));
    const record = (isFound) => {
      const { disturbedAt } = this;
      this.looks.push({ by: process.name, kind, key, isFound, from: now, to: this.clock.now, disturbedAt });
    };
    key.open += 1;
    look(process.api.maps, key)
      .then(record, () => {})
      .finally(() => (key.open -= 1));
  }

  /** Lets the running processes set keys and look at them, until the returned function is called. */
  startLoad(isPaused = () => false) {
    const clock = this.clock.view();
    const next = () => {
      const process = this.pick([...this.processes.values()]);
      if (!isPaused() && process !== undefined) {
        if (this.random() < 0.25) this.#set(process);
        else this.#look(process);
      }
      clock.after(this.below(60), next);
    };
    next();
    return () => clock.kill();
  }

  /** A key may go early only by as much as the clocks of a majority have stepped forward. */
  isEarly({ key, isFound, to }) {
    const majorityIn = (...span) => this.#errorsIn(...span).map(([, middle]) => middle);
    const stepMs =
      Math.max(...majorityIn(key.calledAt, to)) - Math.min(...majorityIn(key.calledAt - readingMs, key.setAt));
    return !isFound && to < key.calledAt + key.ttlMs - stepMs;
  }

  /** With a wrong clock, the time to live may begin anew when a member returns. */
  isLate({ key, isFound, from, disturbedAt }) {
    const wasWrong = this.#errorsIn(key.calledAt - readingMs, from).some((errors) => errors.some(Boolean));
    const beganAt = wasWrong ? Math.max(key.setAt, disturbedAt + catchUpMs) : key.setAt;
    return isFound && from > beganAt + key.ttlMs + 500;
  }
}
