// Goal: byte arrays in maps and in a state survive a roll from the previous release and back, and clients of that release read them in any form
// (H41). Method: the real code of both releases runs on a virtual clock.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import { applyFaults, loadReleases, memberIds, TwoReleases } from './two-releases.mjs';

const folder = mkdtempSync(join(tmpdir(), 'paxakos-bytes-'));
let releases;

test.before('the release can be loaded', async () => {
  releases = await loadReleases(folder, { maps: { m: true } });
});
test.after.always('clean up', () => rmSync(folder, { recursive: true, force: true }));

const bytesOf = (length) => new Uint8Array(length).map((_, at) => at * 7 + (at >>> 8) + length);
const isIntact = (bytes, length) => Buffer.compare(bytes, bytesOf(length)) === 0;

/** The state is one byte array. An entry replaces it, and returns the former one. */
const stateOf = (image) => ({
  apply(entry) {
    const former = image;
    image = entry.image;
    return former;
  },
  freeze: () => image,
});
const state = { create: () => stateOf(bytesOf(0)), thaw: stateOf };

class MixedBytes extends TwoReleases {
  entries = 0;
  /** The results of the comparisons of the members' states. */
  checks = [];

  optionsOf(release) {
    return { maps: { m: true }, member: releases[release].defineMember({ state }) };
  }

  async start(id, release, more) {
    if (!memberIds.includes(id)) return await super.start(id, release);
    await super.start(id, release, { snapshotEveryBytes: 500_000, features: { verify: { intervalMs: 500 } }, ...more });
    this.processes.get(id).api.verify.onCheck(({ type }) => this.checks.push(type));
  }

  async startWith(members, keepsWayBack, more) {
    this.keepsWayBack = keepsWayBack;
    for (const id of memberIds) await this.start(id, members, more);
    await this.clock.until(() => memberIds.every((id) => this.processes.get(id).api.participation.type === 'active'));
    await this.start('x', 'former');
    await this.start('y', 'present');
    await this.clock.pass(2_000);
  }

  /** Stores bytes under a key that names their length, and in the state. Resolves to the former bytes of the state. */
  async write({ api }, length) {
    await api.maps.m.set(String(length), bytesOf(length));
    const commit = await api.append({ id: `put ${++this.entries}`, type: 'put', image: bytesOf(length) });
    return await commit.applied();
  }

  /** Asserts that each process reads these lengths intact, and that the members agree on their state. */
  async assertIntact(t, lengths) {
    for (const { api, name } of this.processes.values()) {
      const entries = await this.clock.run(api.maps.m.entries());
      const intact = entries.filter(({ key, value }) => isIntact(value, Number(key))).map(({ key }) => Number(key));
      t.is(intact.length, entries.length, name);
      for (const length of lengths) t.true(intact.includes(length), `${name} reads ${length} bytes`);
    }
    const before = this.checks.length;
    await this.clock.run(this.write(this.processes.get('a'), 70_000));
    await this.clock.until(() => this.checks.slice(before).includes('equal'));
    await this.clock.pass(1_000);
    t.false(this.checks.includes('diverged'));
  }

  async stopAll() {
    for (const id of [...this.processes.keys()].reverse()) await this.stop(id);
  }
}

test.serial('H41: a cluster with long byte arrays rolls to the working tree and back', async (t) => {
  const world = new MixedBytes(releases, 1);
  await world.startWith('former', true);
  const lengths = [];
  for (const release of ['present', 'former'])
    for (const id of memberIds) {
      await world.stop(id);
      await world.start(id, release);
      await world.clock.pass(2_000);
      for (const process of world.processes.values()) {
        const length = (lengths.length % 2 === 0 ? 70_000 : 600) + lengths.length;
        t.true(isIntact(await world.clock.run(world.write(process, length)), lengths.at(-1) ?? 0), process.name);
        lengths.push(length);
      }
      await world.assertIntact(t, lengths);
      lengths.push(70_000);
    }
  await world.stopAll();
});

test.serial('H41: a client of the previous release reads the raw bytes of an upgraded cluster', async (t) => {
  const world = new MixedBytes(releases, 1);
  await world.startWith('present', false);
  const [former, present] = ['x', 'y'].map((id) => world.processes.get(id));
  const { maps } = former.api;
  const length = 1_000_000;
  const key = String(length);
  await world.clock.run(world.write(present, length));
  t.true((await world.clock.run(maps.getLimits())).bytes < 1.01 * length);

  const watch = maps.m.watch(key)[Symbol.asyncIterator]();
  const reads = async () => [
    (await maps.m.get(key)).value,
    (await maps.m.getMany([key, 'absent']))[0].value,
    (await maps.m.entries({ prefix: '1', reverse: true }))[0].value,
    await maps.transaction(({ m }) => m.get(key)),
    await maps.transaction(({ m }) => m.entries({ prefix: '1' })[0].value),
    (await watch.next()).value.value,
    await world.write(present, length),
    (await watch.next()).value.value,
    await world.write(former, 600),
  ];
  for (const [at, value] of (await world.clock.run(reads())).entries()) t.true(isIntact(value, length), `read ${at}`);
  await world.clock.run(watch.return());
  await world.assertIntact(t, [600, length]);
  await world.stopAll();
});

test.serial('H41: a client uses members of the previous release that hold format 10 back', async (t) => {
  const world = new MixedBytes(releases, 1);
  await world.startWith('former', true, { formatVersionMax: 9 });
  const client = world.processes.get('y');
  const { m } = client.api.maps;
  await world.clock.run(Promise.all(Array.from({ length: 2_500 }, (_, at) => m.set(`gone/${at}`, at))));
  t.is(await world.clock.run(m.delete({ prefix: 'gone/' })), 2_500);
  await world.clock.run(world.write(client, 70_000));
  await t.throwsAsync(world.clock.run(m.set('long', bytesOf(1_000_000))), { message: /formatVersionMax: 9/ });
  await world.assertIntact(t, [70_000]);
  await world.stopAll();
});

const from = Number(process.env.FROM ?? 0);
// In the first seed, a restarted member refuses a client's raw bytes, because it does not know the formats of its peers yet.
const seeds = new Set([990_143, ...Array.from({ length: seedCount(30, 3) }, (_, at) => from + at)]);
for (const seed of seeds)
  test.serial(`H41: no bytes are lost or refused in a mixed cluster under faults, seed ${seed}`, async (t) => {
    const world = new MixedBytes(releases, seed);
    await world.startAll();
    const [lengths, refusals, clock] = [[], [], world.clock.view()];
    const next = (length) => {
      world.write(world.pick([...world.processes.values()]), length).then(
        () => lengths.push(length),
        (error) => /UPGRADE|INVALID|Error/.test(error.code ?? 'Error') && refusals.push(error),
      );
      clock.after(world.below(600), () => next(length + 1));
    };
    next(600);
    await applyFaults(world);
    clock.kill();
    world.network.setAll({ delayMs: 2, jitterMs: 2, loss: 0 });
    await world.clock.pass(20_000);
    t.deepEqual(refusals, []);
    await world.assertIntact(t, lengths);
    await world.stopAll();
  });
