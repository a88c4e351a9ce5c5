// Goal: the guides bring a cluster through each disaster, lose no more than they say, and keep tokens rising. Method: one shell runs the
// text of the guides, while a client writes under a lock. To prove that a member votes, the test kills others until its vote is needed.
import type { ClusterStatus, MapListAnswer } from '@paxakos/admin';
import test from 'ava';
import { ClientLoad, notRising } from './client-load.ts';
import { GuideShell } from './guide-shell.ts';

test.serial('drill: a dead node is replaced, and then a node loses its disk', async (t) => {
  const shell = await GuideShell.startReplicas(t);
  const load = await ClientLoad.start(t, shell);
  await shell.run('until paxakos leader transfer b --data data/a; do sleep 1; done');
  await shell.lose('b');
  await shell.follow('members', 'Replace a dead node');
  await load.continues();
  await shell.lose('c');
  await load.continues();
  await shell.follow('lost-disks', 'One disk is lost');
  await shell.kill('a');
  t.deepEqual(await load.lostWrites(), []);
  t.deepEqual(notRising(load.writes), []);
});

test.serial('drill: two of three disks are lost, and all that had reached the survivor is kept', async (t) => {
  const shell = await GuideShell.startReplicas(t);
  const load = await ClientLoad.start(t, shell);
  await shell.run('until paxakos leader transfer b --data data/a; do sleep 1; done');
  await load.continues();
  await shell.lose('b', 'c');
  const { items } = JSON.parse(
    await shell.run('paxakos map list orders --stale --json --data data/a'),
  ) as MapListAnswer;
  const reached = Math.max(...items.map(({ version }) => version));
  const uncertain = load.writes.filter(({ version }) => version > reached);
  t.true(items.length > 0);
  await shell.follow('lost-disks', 'Most disks are lost');
  await load.continues();
  await shell.kill('a');
  const isCertain = (write: (typeof uncertain)[number]): boolean => !uncertain.includes(write);
  t.deepEqual((await load.lostWrites()).filter(isCertain), []);
  t.deepEqual(notRising(load.writes.filter(isCertain)), []);
});

test.serial('drill: all disks are lost, and only the writes after the backup are gone', async (t) => {
  const shell = await GuideShell.startReplicas(t);
  const load = await ClientLoad.start(t, shell);
  const backedUp = load.writes.length;
  await shell.follow('lost-disks', 'Make backups');
  await load.continues();
  await shell.lose('a', 'b', 'c');
  const afterBackup = load.writes.slice(backedUp);
  await shell.follow('lost-disks', 'All disks are lost');
  const lost = await load.lostWrites();
  t.true(lost.length > 0);
  t.deepEqual(lost, afterBackup.slice(-lost.length));
  t.deepEqual(notRising(load.writes), []);
});

test.serial('members guide: nodes can be added, removed, promoted and moved while the others run', async (t) => {
  const shell = await GuideShell.startReplicas(t);
  await shell.follow('members', 'Add a node');
  await shell.kill('b');
  await shell.commits('data/a');
  await shell.run('paxakos members remove b --yes --data data/a');
  await shell.follow('members', 'Remove a node');
  await shell.follow('members', 'Add a learner');
  await shell.follow('members', 'Move a node');
  await shell.kill('a');
  // Of the members a, c and f, both the promoted and the moved one must vote.
  await shell.commits('data/f');
  const { members } = JSON.parse(await shell.run('paxakos status --json --data data/f || true')) as ClusterStatus;
  t.deepEqual(members.map(({ id }) => id).sort(), ['a', 'c', 'f']);
});

test.serial('members guide: all nodes can move to new addresses at once', async (t) => {
  const shell = await GuideShell.startReplicas(t);
  await shell.run('paxakos map set config kept 7 --data data/a');
  await shell.follow('members', 'Move all nodes at once');
  t.is(await shell.run('paxakos map get config kept --data data/b'), '7\n');
  t.regex(
    await shell.run('paxakos members list --data data/a'),
    new RegExp(await shell.withPorts('a .*:7121\nb .*:7122\nc .*:7123\n$')),
  );
});
