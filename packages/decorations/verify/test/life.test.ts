// Goal: the decoration leaves nothing behind, refuses invalid options and messages, and does no harm if it is off.
// Method: single nodes and clusters.
import { type DecorationHost, defineDecoration, flagsFromEnvironment } from '@paxakos/core';
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import { verify } from '../src/index.ts';
import { decodeVerifyMessage, encodeVerifyMessage, type VerifyMessage } from '../src/verify-message.ts';
import { type StartOptions, startedCluster, TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

const never = Number.POSITIVE_INFINITY;
const byRounds = { verify: { everyRounds: 10, intervalMs: never } };

test('verify: a stopped node leaves no timer behind, even if it stops during a comparison', async (t) => {
  const cluster = await startedCluster({ verify: { everyRounds: 10, intervalMs: 1_000 } });
  await cluster.appendTo('a', 9);
  cluster.network.cut('a', 'c');
  cluster.network.cut('a', 'b');
  cluster.network.heal();
  await cluster.appendTo('a', 10);
  cluster.network.cut('c');
  const asked = cluster.node('c').verify.confirms(1_000);
  await cluster.clock.pass(100);
  for (const id of ['a', 'b', 'c']) t.is(await cluster.stop(id), 0, id);
  t.false(await asked);
});

test('verify: throws if an option is unknown or invalid', (t) => {
  const bad: readonly (readonly [object, RegExp])[] = [
    [{ everyRounds: 0 }, /everyRounds is 0: pass a positive integer/],
    [{ everyRounds: 1.5 }, /everyRounds is 1.5/],
    [{ everyRounds: '10' }, /everyRounds is "10"/],
    [{ intervalMs: 9 }, /intervalMs is 9: pass 10 or more milliseconds/],
    [{ intervalMs: Number.NaN }, /intervalMs is NaN/],
    [{ answerMs: 0 }, /answerMs is 0/],
    [{ answerMs: never }, /answerMs is Infinity/],
    [{ digest: 'sha' }, /digest is "sha": pass a function/],
    [{ entry: {} }, /entry is an object: pass a function/],
    [{ every: 1 }, /every is 1: this option does not exist; the options are everyRounds, intervalMs/],
  ];
  for (const [options, message] of bad) t.throws(() => verify(options), { code: 'PAXAKOS_INVALID', message });
  t.throws(() => verify(null as never), { code: 'PAXAKOS_INVALID', message: /verify is null/ });
  t.is(verify({ everyRounds: never, intervalMs: never }).stability, 'stable');
});

test('verify: compares nothing, and confirms() rejects, if the flag is off', async (t) => {
  for (const flags of [{ verify: false }, flagsFromEnvironment({ PAXAKOS_FLAG_VERIFY: 'off' })]) {
    const cluster = await startedCluster({ verify: { everyRounds: 1 } }, { flags });
    cluster.state('c').sum += 1;
    await cluster.append('a', add());
    await cluster.clock.pass(5_000);
    const api = cluster.node('c').verify;
    t.is(cluster.node('c').status, 'following');
    t.is(api.lastConfirmed, undefined);
    t.is(api.refused, 0);
    await t.throwsAsync(api.confirms(), { code: 'PAXAKOS_DECORATION_DISABLED' });
    api.onCheck(() => t.fail())();
    await cluster.stopAll();
  }
});

test('H65: a digest function that throws or returns an invalid value is reported, and its checkpoint is skipped', async (t) => {
  const error = new Error('digest broke');
  let digest: () => string = () => {
    throw error;
  };
  const cluster = await startedCluster({
    ids: ['a'],
    verify: { everyRounds: 2, intervalMs: never, digest: () => digest() },
  });
  await cluster.append('a', add());
  await cluster.append('a', add());
  digest = () => 7 as never;
  await cluster.appendTo('a', 4);
  digest = () => 'fine';
  await cluster.appendTo('a', 6);
  const errors = cluster.events('a', 'hookError');
  t.deepEqual(errors[0], { type: 'hookError', hook: 'verify: digest', error });
  t.true(errors[1]?.error instanceof TypeError);
  t.is(errors.length, 2);
  t.deepEqual(cluster.checks('a', 'equal'), [{ type: 'equal', round: 6 }]);
  await cluster.stopAll();
});

test('H65: a listener that throws is reported, and the other listeners are still called', async (t) => {
  const cluster = await startedCluster({ ...byRounds, ids: ['a'] });
  const error = new Error('listener broke');
  const heard: number[] = [];
  cluster.node('a').verify.onCheck(() => {
    throw error;
  });
  const stop = cluster.node('a').verify.onCheck(({ round }) => heard.push(round));
  await cluster.appendTo('a', 10);
  stop();
  await cluster.appendTo('a', 20);
  t.deepEqual(heard, [10]);
  t.is(cluster.events('a', 'hookError').filter((event) => event.error === error).length, 2);
  await cluster.stopAll();
});

test('verify: detects only differences that the digest option covers', async (t) => {
  const digest = (state: { sum: number }): Uint8Array => new Uint8Array([state.sum & 1]);
  const cluster = await startedCluster({ verify: { everyRounds: 5, intervalMs: never, digest } });
  cluster.state('c').sum += 2;
  await cluster.appendTo('a', 5);
  await cluster.level();
  t.is(cluster.node('c').verify.lastConfirmed, 5);
  cluster.state('c').sum += 1;
  await cluster.appendTo('a', 10);
  await cluster.clock.until(() => cluster.node('c').status === 'disoriented');
  await cluster.stopAll();
});

test('verify: refuses and counts malformed messages, and false digests do no harm', async (t) => {
  let host: DecorationHost | undefined;
  const cluster = new TestCluster(byRounds);
  const fake = (given: DecorationHost): void => {
    host = given;
  };
  await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c', { fake })]);
  await cluster.clock.until(() => cluster.node('a').participation.type === 'active');
  const channel = host?.channel('digests');
  const say = (bytes: Uint8Array): void => channel?.send([{ id: 'a' }], bytes);
  const good: readonly VerifyMessage[] = [
    { type: 'digest', round: 7, digest: '0123456789abcdef', asks: true },
    { type: 'blank', round: 8 },
    { type: 'checkAt', round: 2 ** 53 - 1 },
    { type: 'wanted' },
  ];
  for (const message of good) t.deepEqual(decodeVerifyMessage(encodeVerifyMessage(message)), message);
  const wrong = [0, 1, 18, 20].map((length) => new Uint8Array(length).fill(1));
  const digest = encodeVerifyMessage(good[0] as VerifyMessage);
  for (const [at, value] of [
    [0, 9],
    [1, 4],
    [2, 255],
  ] as const)
    wrong.push(new Uint8Array(digest).fill(value, at, at + 1));
  wrong.forEach(say);
  for (let round = 1; round < 2_000; round += 1) {
    say(encodeVerifyMessage({ type: 'checkAt', round: round * 1_000 }));
    say(encodeVerifyMessage({ type: 'digest', round: 2 ** 40 + round, digest: 'ffffffffffffffff', asks: true }));
  }
  await cluster.clock.pass(100);
  t.is(cluster.node('a').verify.refused, wrong.length);
  await cluster.appendTo('a', 10);
  await cluster.clock.until(() => cluster.node('a').verify.lastConfirmed === 10);
  t.deepEqual(cluster.events('a', 'hookError'), []);
  await cluster.stopAll();
});

test('verify: digests for an ejected state do not count against the next state', async (t) => {
  const hosts: DecorationHost[] = [];
  const fake = (host: DecorationHost): void => {
    hosts.push(host);
  };
  const cluster = new TestCluster(byRounds);
  await Promise.all([cluster.start('a'), cluster.start('b', { fake }), cluster.start('c', { fake })]);
  const heard: VerifyMessage[] = [];
  const channels = hosts.map((host) => host.channel('digests'));
  for (const channel of channels)
    channel.onMessage((_, bytes) => heard.push(decodeVerifyMessage(new Uint8Array(bytes))));
  await cluster.appendTo('a', 12);
  const say = (message: VerifyMessage): void => {
    for (const channel of channels) channel.send([{ id: 'a' }], encodeVerifyMessage(message));
  };
  const wrong = { type: 'digest', digest: 'ffffffffffffffff', asks: true } as const;
  // `a` has a state, but no digest of round 11, so it does not answer.
  heard.length = 0;
  say({ ...wrong, round: 11 });
  await cluster.clock.pass(100);
  t.deepEqual(heard, []);
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  await cluster.clock.run(cluster.node('a').eject('by hand'));
  say({ ...wrong, round: 11 });
  await cluster.clock.pass(100);
  t.deepEqual(heard, [
    { type: 'blank', round: 11 },
    { type: 'blank', round: 11 },
    { type: 'connected', round: 11 },
    { type: 'connected', round: 11 },
  ]);
  await cluster.clock.run(cluster.node('a').installSnapshot(snapshot));
  say({ ...wrong, round: 10 });
  await cluster.clock.pass(100);
  t.is(cluster.events('a', 'eject').length, 1);
  t.not(cluster.node('a').status, 'disoriented');
  await cluster.stopAll();
});

test('verify: if an outdated node is asked about a later round, it answers that it has no state to compare', async (t) => {
  const hosts: DecorationHost[] = [];
  const fake = (host: DecorationHost): void => {
    hosts.push(host);
  };
  const cluster = new TestCluster(byRounds);
  await Promise.all([cluster.start('a'), cluster.start('b', { fake }), cluster.start('c')]);
  const heard: VerifyMessage[] = [];
  const channel = hosts[0]?.channel('digests');
  channel?.onMessage((_, bytes) => heard.push(decodeVerifyMessage(new Uint8Array(bytes))));
  await cluster.appendTo('a', 3);
  await cluster.clock.run(cluster.node('a').append({ id: 'new', type: 'new' } as never));
  await cluster.clock.until(() => cluster.node('a').status === 'outdated');
  channel?.send(
    [{ id: 'a' }],
    encodeVerifyMessage({ type: 'digest', round: 5, digest: 'ffffffffffffffff', asks: true }),
  );
  await cluster.clock.pass(100);
  t.deepEqual(heard, [
    { type: 'blank', round: 5 },
    { type: 'connected', round: 5 },
  ]);
  await cluster.stopAll();
});

test('verify: detects a corrupted state again after the node restarts from a snapshot of it', async (t) => {
  const disks = new Map(['a', 'b', 'c'].map((id) => [id, new TestDisk()]));
  const cluster = new TestCluster(byRounds);
  await Promise.all([...disks].map(([id, disk]) => cluster.start(id, { disk })));
  await cluster.appendTo('a', 12);
  await cluster.level();
  cluster.state('c').sum += 1;
  await cluster.stop('c');
  t.not(disks.get('c')?.snapshot, undefined);
  await cluster.start('c', { disk: disks.get('c') as TestDisk });
  t.is(cluster.state('c').sum, 13);
  await cluster.appendTo('a', 20);
  await cluster.clock.until(() => cluster.node('c').status === 'disoriented');
  t.like(cluster.events('c', 'eject')[0]?.reason, { name: 'DivergedError', from: 1, to: 20 });
  // `c` has ejected its state, but the wrong snapshot is still on its disk. If `c` starts from it again, the wrong state is detected
  // again.
  cluster.kill('c');
  disks.get('c')?.crash();
  await cluster.start('c', { disk: disks.get('c') as TestDisk });
  t.is(cluster.node('c').status === 'disoriented', false);
  await cluster.appendTo('a', 30);
  await cluster.clock.until(() => cluster.node('c').status === 'disoriented');
  await cluster.stopAll();
});

test('verify: catchUp sends only a state that a majority has confirmed, whichever of the two decorations is installed first', async (t) => {
  for (const place of ['below', 'above'] as const) {
    const asked: { vet?: (snapshot: { round: number }) => Promise<boolean> } = {};
    const below = defineDecoration()({
      name: 'catchUp',
      inert: { vet: () => {} },
      install: () => ({
        vet: (check: typeof asked.vet & object) => {
          asked.vet = check;
        },
      }),
    });
    const above = defineDecoration()({
      name: 'catchUp',
      needs: { verify: { optional: true } as never },
      install: ({ uses }) => {
        const { verify: found } = uses as unknown as { verify: { confirms(round: number): Promise<boolean> } };
        asked.vet = ({ round }) => found.confirms(round + 1);
        return {};
      },
    });
    const cluster = new TestCluster({ verify: { everyRounds: never, intervalMs: never } });
    const around = { [place]: place === 'below' ? below : above } as StartOptions;
    await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c', around)]);
    await cluster.append('a', add());
    await cluster.level();
    t.true(await cluster.clock.run(asked.vet?.({ round: 1 }) as Promise<boolean>), place);
    // The state becomes wrong after its current round has been confirmed.
    await cluster.level();
    t.is(cluster.node('c').verify.lastConfirmed, cluster.node('c').round);
    cluster.state('c').sum += 1;
    t.false(await cluster.clock.run(asked.vet?.({ round: cluster.node('c').round }) as Promise<boolean>), place);
    t.is(cluster.node('c').status, 'disoriented');
    await cluster.stopAll();
  }
});
