// Goal: members of two releases can be added, replaced, promoted, removed and added again under load, and no result lies. Method: the real code of both
// releases runs seeded changes on a virtual clock, with trimmed logs, while members restart or are cut off. `FROM` and `SEEDS` choose other seeds.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import { flawsOf, MixedAppends } from './mixed-appends.mjs';
import { loadReleases, memberIds } from './two-releases.mjs';

const folder = mkdtempSync(join(tmpdir(), 'paxakos-changes-'));
const pairs = {};

test.before('the release can be loaded', async () => {
  const { former, present } = await loadReleases(folder);
  pairs['the previous one'] = { former, present };
  pairs.itself = { former: present, present };
});
test.after.always('clean up', () => rmSync(folder, { recursive: true, force: true }));

/** Node `a` stays a member, because the operator makes the changes there. A member of either release can start at any time. */
class MixedChanges extends MixedAppends {
  keepsWayBack = true;
  listed = [...memberIds];
  more = {};
  #spares = 'mnopqr'.split('');

  optionsOf(release) {
    const trimming = { snapshotEveryBytes: 2_000_000, tuning: { recentBytesMax: 1_000_000 } };
    return { ...super.optionsOf(release), ...trimming, ...this.more };
  }

  storageOf(disk) {
    return Object.assign(disk, { isTrimming: true }).storage();
  }

  startAny(id) {
    return this.start(id, this.pick(['former', 'present']));
  }

  /** Repeats a call until the members show its effect, as an operator does. */
  async #insist(isDone, call) {
    for (let tries = 0; tries < 20; tries += 1) {
      const { api } = this.processes.get('a');
      try {
        await this.clock.run(api.query('lines'));
        if (!isDone(api.members.all)) await this.clock.run(call(api.members));
        else await this.clock.run(api.members.add('a'));
        return;
      } catch (error) {
        if (error.effect === undefined && error.refusal === undefined) throw error;
      }
    }
    throw new Error(`this call has failed 20 times: ${call}`);
  }

  /** Makes one change, and lets one member fail for a while before the new members have caught up. */
  async change() {
    const kind = this.pick([
      'add',
      'add two',
      'promote',
      ...(this.listed.length > 2 ? ['replace', 'replace', 'remove', 'return'] : []),
    ]);
    const added = this.#spares.splice(0, { remove: 0, return: 0, 'add two': 2 }[kind] ?? 1);
    const startsFirst = this.random() < 0.3;
    for (const id of startsFirst ? added : []) await this.startAny(id);
    if (['replace', 'remove', 'return'].includes(kind)) {
      const [leaving] = this.listed.splice(1 + this.below(this.listed.length - 1), 1);
      if (this.random() < 0.5) await this.kill(leaving);
      const call = (members) => (kind === 'replace' ? members.replace(leaving, added[0]) : members.remove(leaving));
      await this.#insist((all) => all.every(({ id }) => id !== leaving), call);
      if (this.processes.has(leaving)) await this.kill(leaving);
      // The member keeps its disk, whose log may not show the removal.
      if (kind === 'return') added.push(leaving);
    }
    for (const id of kind === 'replace' ? [] : added)
      await this.#insist(
        () => false,
        (members) => members.add(kind === 'promote' ? { id, votes: false } : id),
      );
    const { round } = this.processes.get('a').api;
    for (const id of added) if (!this.processes.has(id)) await this.startAny(id);
    this.listed.push(...added);
    await this.#fail();
    if (kind === 'promote')
      await this.#insist(
        () => false,
        (members) => members.promote(added[0]),
      );
    const votes = ({ api }) => api.participation.type === 'active' && api.round >= round;
    await this.clock.until(() => this.listed.every((id) => votes(this.processes.get(id))), 120_000);
  }

  async #fail() {
    await this.clock.pass(this.below(this.pick([100, 3_000])));
    const id = this.pick(this.listed);
    if (this.random() < 0.3) this.network.cut(id);
    else await this.kill(id);
    await this.clock.pass(this.below(2_500));
    this.network.heal();
    if (!this.processes.has(id)) await this.startAny(id);
  }
}

const from = Number(process.env.FROM ?? 0);
for (const name of ['itself', 'the previous one'])
  for (let seed = from; seed < from + seedCount(15, name === 'itself' ? 0 : 2); seed += 1)
    test.serial(
      `P10: the members change under faults in a cluster of this release with ${name}, seed ${seed}`,
      async (t) => {
        const world = new MixedChanges(pairs[name], seed);
        const { calls, clock, listed, network, processes } = world;
        for (const id of memberIds) await world.startAny(id);
        await clock.pass(1_000);
        const endLoad = world.startLoad(true);
        for (let count = 0; count < 3; count += 1) {
          network.setAll({
            delayMs: world.pick([1, 5, 40]),
            jitterMs: world.pick([0, 5]),
            loss: world.pick([0, 0.02]),
          });
          await clock.pass(1_000);
          await world.change();
        }
        endLoad();
        network.setAll({ loss: 0 });
        await clock.until(() => calls.every(({ result }) => result !== 'open'), 120_000);
        const states = await clock.run(Promise.all(listed.map((id) => processes.get(id).api.query('lines'))));
        t.deepEqual(flawsOf(calls, states[0]), []);
        for (const state of states) t.deepEqual(state, states[0]);
        for (const id of listed) await world.kill(id);
      },
    );

test.serial(
  'P10: a sole member of the previous release gives no vote to a new member that cannot get the state',
  async (t) => {
    const world = new MixedChanges(pairs['the previous one'], 1);
    world.more = { members: ['a'] };
    await world.start('a', 'former');
    const { api } = world.processes.get('a');
    const append = (n, text) => world.clock.run(api.append({ id: String(n), type: 'note', by: 'a', n, text }));
    await append(0, 'x'.repeat(100_000));
    await world.clock.run(api.members.add('n'));
    world.network.link('a', 'n').set({ bytesPerSecond: 1_000 });
    await world.start('n', 'present');
    await world.clock.pass(10_000);
    await t.notThrowsAsync(append(1, ''));
  },
);
