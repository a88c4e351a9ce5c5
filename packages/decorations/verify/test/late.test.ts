// Goal: late digests for a checkpoint do not undo a majority's verdict on a later one.
// Method: peers that send false digests.
import type { DecorationHost } from '@paxakos/core';
import test from 'ava';
import { decodeVerifyMessage, encodeVerifyMessage, type VerifyMessage } from '../src/verify-message.ts';
import { TestCluster } from './test-cluster.ts';

test('verify: late digests for an earlier checkpoint do not make a node eject a confirmed state', async (t) => {
  const hosts: DecorationHost[] = [];
  const fake = (host: DecorationHost): void => {
    hosts.push(host);
  };
  const cluster = new TestCluster({ verify: { everyRounds: 10, intervalMs: Number.POSITIVE_INFINITY } });
  await Promise.all([cluster.start('a'), cluster.start('b', { fake }), cluster.start('c', { fake })]);
  const [b, c] = hosts.map((host) => host.channel('digests'));
  const say = (from: typeof b, message: VerifyMessage): void => from?.send([{ id: 'a' }], encodeVerifyMessage(message));
  const wrong: VerifyMessage = { type: 'digest', round: 10, digest: 'ffffffffffffffff', asks: false };
  b?.onMessage((_, bytes) => {
    const message = decodeVerifyMessage(new Uint8Array(bytes));
    say(b, message.type === 'digest' && message.round === 20 ? { ...message, asks: false } : wrong);
  });
  await cluster.appendTo('a', 20);
  await cluster.clock.until(() => cluster.node('a').verify.lastConfirmed === 20);
  say(c, wrong);
  await cluster.clock.pass(100);
  t.deepEqual(cluster.events('a', 'eject'), []);
  t.is(cluster.node('a').verify.lastConfirmed, 20);
  await cluster.stopAll();
});
