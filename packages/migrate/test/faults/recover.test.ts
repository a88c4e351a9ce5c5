// Goal: the migrated state contains every acknowledged entry and lease, or the migration is refused. Method: read every subset of the
// directories that commit 84085c1 has written. fixtures/scenarios.mjs describes them.
import { readdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { applyWith } from '@paxakos/core';
import { LeaseTable } from '@paxakos/leaser';
import test from 'ava';
import { EarlyNode } from '../../src/early-node.ts';
import { ReplayedState } from '../../src/early-state.ts';
import { migrate } from '../../src/index.ts';
import { OldCluster } from '../../src/old-cluster.ts';
import { applicationOf, type Frozen, oddData } from '../application.ts';
import { treeOf, unpack } from '../fixture.ts';

const twoOf =
  (...voters: string[]) =>
  (ids: string[]) =>
    voters.filter((id) => ids.includes(id)).length >= 2;
const [old, next] = [twoOf('a', 'b', 'c'), twoOf('c', 'd', 'e')];

/** For each fixture, tells which directories must be enough. */
const fixtures: Record<string, (ids: string[]) => boolean> = {
  founded: old,
  stopped: old,
  'stopped-leases': old,
  killed: old,
  'killed-leases': old,
  'killed-leases-snapshot': old,
  'killed-codec': old,
  unrecorded: old,
  gap: old,
  'unstarted-members': old,
  'lost-disk': old,
  'changed-members': next,
  'changing-members': (ids) => old(ids) && next(ids),
};

const subsetsOf = (ids: readonly string[]) =>
  ids.reduce((all: string[][], id) => all.flatMap((some) => [some, [...some, id]]), [[]]).slice(1);

for (const [name, isEnough] of Object.entries(fixtures)) {
  test(`P5 ${name}: enough directories give every acknowledged entry and lease, and fewer are refused`, async (t) => {
    const { directories, held, lostFrom, recover, tokenMax } = await unpack(t, name);
    for (const ids of subsetsOf(Object.keys(directories))) {
      if (!isEnough(ids)) {
        await t.throwsAsync(
          recover(...ids),
          { code: 'PAXAKOS_INVALID', message: /from is not enough: .* add the directories of at least/ },
          ids.join(),
        );
        continue;
      }
      const { frozen } = await recover(...ids);
      t.deepEqual(lostFrom(frozen.trail), [], ids.join());
      if (/^(killed|stopped)/.test(name)) t.deepEqual(frozen.data, oddData);
      const table = new LeaseTable(frozen.locks?.table);
      for (const [lease, token] of Object.entries(held)) t.is(table.holderOf(lease)?.token, token);
      t.is(table.freeze().last, tokenMax);
    }
  });

  test(`${name}: today's node names the migration, and leaves the directory untouched`, async (t) => {
    const { directories, nodeOn, old: folder } = await unpack(t, name);
    const before = await treeOf(folder);
    for (const id of Object.keys(directories)) {
      const error = await t.throwsAsync(nodeOn(id, join(folder, id)).start(), { code: 'PAXAKOS_STORAGE_VERSION' });
      t.regex(error.message, /early format.*paxakos-migrate.*@paxakos\/migrate/);
      t.notRegex(error.message, /empty/);
    }
    t.deepEqual(await treeOf(folder), before);
  });
}

test('P5 the entry with the highest number wins if no directory records a commit', async (t) => {
  const { recover } = await unpack(t, 'unrecorded');
  for (const ids of [
    ['a', 'b'],
    ['c', 'a'],
  ])
    t.like(await recover(...ids), { adopted: 1, round: 4, frozen: { trail: ['1 a1', '2 a2', '3 a3', '4 b5'] } });
});

test('P5 a round without a recorded commit needs enough of its own voters, whoever votes later', async (t) => {
  const { old: folder } = await unpack(t, 'unrecorded');
  const cluster = new OldCluster([await EarlyNode.read(join(folder, 'a'))]);
  t.throws(() => cluster.choose(4, { ...cluster.founding, from: 1 }), { message: /from round 4 on/ });
});

test('migrate: does not count a directory twice, nor one whose node has lost it since', async (t) => {
  const { recover } = await unpack(t, 'lost-disk');
  await t.throwsAsync(recover('a', 'a'), { message: /"b", "c" are a majority of the voters "a", "b", "c"/ });
  await t.throwsAsync(recover('a', 'former-c'), { message: /former-c does not count/ });
});

test('migrate: refuses directories of different clusters, their parent, and a path that does not exist', async (t) => {
  const [one, other] = [await unpack(t, 'killed'), await unpack(t, 'stopped')];
  const from = (...more: string[]) => migrate({ ...one.options, from: [...one.options.from, ...more] });
  await t.throwsAsync(from(join(other.old, 'a')), { code: 'PAXAKOS_STORAGE_FOREIGN' });
  await t.throwsAsync(from(other.old), { message: /contains no log: pass the directory of each node/ });
  await t.throwsAsync(from(join(other.old, 'z')), { code: 'PAXAKOS_STORAGE_FAILED', message: /ENOENT/ });
  t.deepEqual(await readdir(one.folder), ['old']);
});

const first = 'log-0000000000000001.seg';

async function flip(path: string, at: (bytes: Buffer) => number): Promise<void> {
  const bytes = await readFile(path);
  await writeFile(path, bytes.fill((bytes[at(bytes)] as number) ^ 1, at(bytes), at(bytes) + 1));
}

const damages: Record<string, readonly [string, (directory: string) => Promise<void>]> = {
  'a damaged record': ['gap', (path) => flip(join(path, first), () => 600)],
  'a damaged frame header': ['gap', (path) => flip(join(path, first), () => 520)],
  'a truncated segment': ['gap', (path) => truncate(join(path, first), 4_096)],
  'a missing segment': ['killed', (path) => rm(join(path, first))],
  'a damaged end of a full segment': [
    'killed',
    (path) => flip(join(path, first), (bytes) => bytes.lastIndexOf('PxFr')),
  ],
  'a damaged snapshot': ['stopped', (path) => flip(join(path, 'snapshot-0000000000000001.snap'), () => 200)],
};

for (const [what, [name, damage]] of Object.entries(damages)) {
  test(`migrate: refuses a directory with ${what}`, async (t) => {
    const { old: folder, recover } = await unpack(t, name);
    await damage(join(folder, 'a'));
    await t.throwsAsync(recover('a', 'b'), { code: 'PAXAKOS_STORAGE_CORRUPT', message: /leave this directory out/ });
  });
}

test('migrate: ignores a last write that a crash has cut off', async (t) => {
  const { lostFrom, old: folder, recover } = await unpack(t, 'unrecorded');
  await flip(join(folder, 'a', first), (bytes) => bytes.lastIndexOf('lost'));
  t.deepEqual(lostFrom((await recover('a', 'b')).frozen.trail), []);
});

test('migrate: refuses a state or a codec that is not the old one', async (t) => {
  const { options } = await unpack(t, 'killed-leases');
  const stateWith = (fields: object) => ({
    ...options.state,
    create: () => Object.assign(options.state.create(), fields),
  });
  const decline = (): never => {
    throw { status: 402 };
  };
  const refusals: readonly (readonly [object, RegExp])[] = [
    [{ state: stateWith({ ids: ['a', 'b'] }) }, /the founders were \["a","b","c"\]/],
    [{ state: stateWith({ cluster: undefined }) }, /names no valid members/],
    [{ state: stateWith({ freeze: () => ({}) }) }, /round \d+ \(the state shows no lease table/],
    [{ state: { ...options.state, thaw: options.state.create } }, /would lose leases or tokens/],
    [{ codec: (await unpack(t, 'killed-codec')).options.codec }, /could not apply the entry of round 1/],
    [{ state: { ...options.state, create: decline } }, /could not be created \(\{ status: 402 \}\)/],
    [{ from: [] }, /^from is/],
    [{ state: {} }, /^state is/],
    [{ into: 'a' }, /does not exist/],
  ];
  for (const [others, message] of refusals) await t.throwsAsync(migrate({ ...options, ...others }), { message });
});

test('migrate: keeps more leases than today’s table would grant', (t) => {
  const state = new ReplayedState(
    applicationOf({ applyWith, LeaseTable }, { hasLeases: true, hasCodec: false }).state,
    undefined,
  );
  const apply = (entry: object) => state.apply({ id: 'x', type: '', ...entry }, 1);
  for (let at = 1; at <= 4_100; at += 1)
    apply({ type: 'lease/take', name: `${at}`, claim: `${at}`, holder: 'a', durationMs: 1, queue: true });
  apply({ type: 'fenced', name: '4100', token: 8_200 });
  const frozen = state.freeze() as Frozen;
  t.deepEqual(frozen.trail, ['1 x true']);
  t.is(frozen.locks?.table.claims.length, 4_100);
});
