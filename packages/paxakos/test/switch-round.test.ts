// Goal: the log has no switch for a state that the leader has not migrated. Method: a lower layer slips an entry in before the switch.
import { versionedFactory, versionLayers } from '@paxakos/coordination/internal';
import test from 'ava';
import { createNode, type Decoration, defineDecoration, jsonCodec } from '../src/index.ts';
import { versionsOf } from '../src/member/member-versions.ts';
import { MemberCluster } from './member-cluster.ts';
import { edited, outcomeOf, two } from './seat-versions.ts';

test('H109 versions: no switch follows an entry that has got in after the last trial', async (t) => {
  const { clock, network } = new MemberCluster();
  const versions = versionsOf(edited(two, { migrate: () => undefined }) as never);
  const intruder = defineDecoration()({
    name: 'intruder',
    install({ aroundRoute, node }): object {
      aroundRoute((next) => ({
        begin(append, listener) {
          if (append.value?.type === 'paxakos/version') void outcomeOf(node, { count: 60 });
          return next.begin(append, listener);
        },
      }));
      return {};
    },
  });
  const state = versionedFactory(versions, jsonCodec);
  const options = {
    id: 'a',
    members: [{ id: 'a' }],
    version: 2,
    state,
    clock: clock.view(),
    transport: network.transport('a'),
  };
  const node = await createNode(options)
    .with(intruder)
    .with(versionLayers(versions, true).lowest[0] as Decoration<'memberVersion', object, Record<never, never>>)
    .start();
  await clock.pass(10_000);
  t.is(await node.read((seats) => seats.freeze(), { consistency: 'stale' }), 40);
});
