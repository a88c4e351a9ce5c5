// Goal: a client whose entry has taken effect never takes a lost outcome for a refusal, also beside a member of the previous release. Method: on a
// virtual clock, the answer is lost, a large outcome displaces the kept one, and the members restart before the client repeats its entry.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { loadReleases, memberIds, TwoReleases } from './two-releases.mjs';

const folder = mkdtempSync(join(tmpdir(), 'paxakos-outcomes-'));
const features = { maps: { m: true }, locks: {} };
let releases;

test.before('the release can be loaded', async () => {
  releases = await loadReleases(folder, features);
});
test.after.always('clean up', () => rmSync(folder, { recursive: true, force: true }));

const create = () => ({ apply: ({ length }) => 'x'.repeat(length), freeze: () => 0 });

class LostOutcomes extends TwoReleases {
  optionsOf(release) {
    return { ...features, member: releases[release].defineMember({ state: { create, thaw: create } }) };
  }

  /** Makes a call, and loses the outcome of its entry. Resolves to its result, or to its error. */
  async withoutOutcome(call) {
    const { api: a, release } = this.processes.get('a');
    const unlisten = a.on('apply', () => {
      unlisten();
      this.network.cut('x');
    });
    const result = call(this.processes.get('x').api).catch((error) => error);
    await this.clock.pass(50);
    const session = (await this.clock.run(a.session())).next();
    await this.clock.run(a.append({ id: 'large', type: 'text', length: 16 * 2 ** 20 - 2 }, { session }));
    for (const id of memberIds) {
      await this.kill(id);
      await this.start(id, release);
    }
    this.network.heal();
    return await this.clock.run(result);
  }
}

for (const [members, client] of [
  ['former', 'present'],
  ['present', 'former'],
])
  test(`members ${members}, client ${client}: a lock is taken, and a change of a map is not repeated`, async (t) => {
    const world = new LostOutcomes(releases, 1);
    world.network.setAll({ delayMs: 1 });
    for (const id of memberIds) await world.start(id, members);
    await world.clock.pass(3_000);
    await world.start('x', client);
    const { maps } = world.processes.get('x').api;
    await world.clock.run(maps.m.set('k', 0));
    await world.clock.pass(1_000);
    const error = await world.withoutOutcome(() => maps.m.increment('k'));
    t.like(error, { code: 'PAXAKOS_DISORIENTED', effect: 'unknown' });
    t.like(await world.clock.run(maps.m.get('k')), { value: 1 });
    await world.clock.pass(3_000);
    t.like(await world.withoutOutcome(({ locks }) => locks.take('report')), { isHeld: true });
  });
