// Goal: one endpoint tells the truth about all members, and refuses changes that they cannot carry. Method: three nodes on a network in
// memory, which the tests cut.
import { LostError } from '@paxakos/core';
import { until } from '@paxakos/testing';
import test from 'ava';
import type { ClusterStatus, ProbeAnswer } from '../../src/index.ts';
import { answerWith, ask, startAlone, startThree, stream, testCluster } from '../admin-cluster.ts';

const failing = ({ checks }: ProbeAnswer) => checks.filter(({ isOk }) => !isOk).map(({ name }) => name);
const stoppable = ({ members }: ClusterStatus) =>
  members
    .filter(({ canStop }) => canStop)
    .map(({ id }) => id)
    .join();

test('readyz: a founder is live but not ready until the others have come, and a learner never is', async (t) => {
  const { start } = testCluster(t, ['a', 'b']);
  const a = await start('a');
  t.like(await ask(a, '/livez?verbose'), { status: 200, text: '[+] running ok\n' });
  const waiting = await ask(a, '/readyz');
  t.is(waiting.status, 503);
  t.regex(waiting.text, /\[-\] member: the node is waiting for the other founders\n.*\n\[-\] caughtUp/);
  t.like((await ask(a, '/api/cluster')).json, { hasMajority: false, isStale: true, problems: [{ code: 'unfounded' }] });
  await start('b');
  await answerWith(a, '/readyz', ({ isOk }) => isOk);
  t.is((await ask(a, '/api/members/add', { member: { id: 'c', votes: false } })).status, 200);
  t.like((await ask(a, '/api/members/promote', { id: 'c' })).json, { code: 'PAXAKOS_ADMIN_UNSAFE', effect: 'none' });
  const c = await start('c');
  await answerWith(c, '/readyz', (answer) => failing(answer).join() === 'votes');
  await answerWith(c, '/readyz?exclude=votes', ({ isOk }) => isOk);
  t.like(await answerWith(a, '/api/cluster', (status) => stoppable(status) === 'c'), { canLose: 0 });
  t.is((await ask(a, '/api/members/promote', { id: 'c' })).status, 200);
  await answerWith(c, '/readyz', ({ isOk }) => isOk);
  await answerWith(a, '/api/cluster', ({ canLose }) => canLose === 1);
});

test('members: with one of three down, only that one can stop, be removed or be replaced', async (t) => {
  const { a, network, start } = await startThree(t);
  network.cut('c');
  const status = await answerWith(a, '/api/cluster', (each) => stoppable(each) === 'c' && each.leader !== null);
  t.like(status, { canLose: 0, hasMajority: true, isStale: false });
  t.like(status.members[1], { id: 'b', isReachable: true, isVoting: true, isCaughtUp: true });
  t.like(status.members[2], {
    isReachable: false,
    isVoting: false,
    appliedRound: null,
    problems: [{ code: 'unreachable' }],
  });
  const { reason } = await answerWith(a, '/api/can-stop?id=b', (answer) => answer.reason.startsWith('without'));
  t.is(reason, 'without b, 1 of the voters a, b, c would vote, but a majority is 2 (down, behind or not voting: c)');
  const refusals = await Promise.all([
    ask(a, '/api/members/remove', { id: 'b' }),
    ask(a, '/api/members/replace', { id: 'b', member: { id: 'd' } }),
    ask(a, '/api/force-active', { id: 'a' }),
  ]);
  for (const refusal of refusals)
    t.like(refusal, { status: 409, json: { code: 'PAXAKOS_ADMIN_UNSAFE', effect: 'none' } });
  t.like(await ask(a, '/api/members/remove', { id: 'x' }), { status: 409, json: { remedy: 'name one of a, b, c' } });
  const { json } = await ask(a, '/api/members/replace', { id: 'c', member: { id: 'd' } });
  t.deepEqual(
    json.members.map(({ id }: { id: string }) => id),
    ['a', 'b', 'd'],
  );
  await start('d');
  await answerWith(a, '/api/cluster', (each) => stoppable(each) === 'a,b,d');
});

for (const endpoints of ['one endpoint', 'two endpoints'])
  test(`members: two removals at ${endpoints}, which are safe only alone, do not both take effect`, async (t) => {
    const { network, start } = testCluster(t, ['a', 'b', 'c', 'd']);
    const [a, , c] = await Promise.all([start('a'), start('b'), start('c'), start('d')]);
    await answerWith(c, '/api/cluster', (status) => stoppable(status) === 'a,b,c,d');
    network.cut('d');
    // Each removal that passes its check is then delayed on its way to the log.
    const delayed: (() => void)[] = [];
    for (const { members } of [a, c]) members.remove = () => new Promise((resolve) => delayed.push(resolve));
    const first = ask(c, '/api/members/remove', { id: 'a' });
    await until('the first removal has passed its check', () => delayed.length === 1);
    const second = ask(endpoints === 'one endpoint' ? c : a, '/api/members/remove', { id: 'b' });
    let refusal: unknown;
    void second.then(({ json }) => (refusal = json));
    await until('the second removal is checked', () => refusal !== undefined || delayed.length === 2);
    for (const end of delayed) end();
    await Promise.all([first, second]);
    t.like(refusal, { code: 'PAXAKOS_ADMIN_UNSAFE', effect: 'none' });
  });

test('members: force makes a change that is otherwise refused', async (t) => {
  const { a, network } = await startThree(t);
  network.cut('c');
  const forced = ask(a, '/api/members/remove', { id: 'b', force: true });
  await until('the change', () => a.members.all.length === 2);
  network.heal();
  t.is((await forced).status, 200);
});

test('outage: status and lists say that they are stale, and changes are refused without an effect', async (t) => {
  const { a, b, network } = await startThree(t);
  await a.maps.config.set('key', 'old');
  await b.locks.take('report');
  await a.locks.list();
  const watch = await stream(a, '/api/map/watch?map=config');
  network.cut('a');
  const [overview, ready, live, stale, backup, ...refusals] = await Promise.all([
    ask(a, '/api/overview'),
    ask(a, '/readyz'),
    ask(a, '/livez'),
    ask(a, '/api/map/get?map=config&key=key&stale=true'),
    ask(a, '/api/backup'),
    ask(a, '/api/map/get?map=config&key=key'),
    ask(a, '/api/map/set', { map: 'config', key: 'key', value: 'new' }),
    ask(a, '/api/members/add', { member: 'd' }),
    ask(a, '/api/locks/revoke', { name: 'report' }),
    ask(a, '/api/schedules'),
  ]);
  t.like(overview.json, {
    cluster: { hasMajority: false, isStale: true, leader: null, canLose: 0, problems: [{ code: 'noMajority' }] },
    locks: { isStale: true, locks: [{ name: 'report' }] },
    schedules: null,
  });
  t.is(stoppable(overview.json.cluster), '');
  t.deepEqual([ready.status, live.status, backup.headers['paxakos-stale']], [503, 200, 'true']);
  t.like(stale.json, { item: { value: 'old' }, isStale: true });
  for (const refusal of refusals) t.like(refusal, { status: 503, json: { code: 'PAXAKOS_NO_QUORUM', effect: 'none' } });
  while ((await watch.line()).isStale !== true);
  network.heal();
  await answerWith(a, '/readyz', ({ isOk }) => isOk);
  t.is((await a.maps.config.get('key'))?.value, 'old');
});

test('force-active: members with empty disks do not count, even without admin, until one is forced', async (t) => {
  const { a, b, c, start } = await startThree(t);
  await a.maps.config.set('key', 1);
  await Promise.all([b.stop(), c.stop()]);
  const [newB] = await Promise.all([start('b'), start('c', {}, { admin: false })]);
  const status = await answerWith(
    a,
    '/api/cluster',
    ({ members }: ClusterStatus) =>
      members.every(({ appliedRound, isReachable }) => isReachable && appliedRound === a.round) && members[1]?.status,
  );
  t.like(status, {
    hasMajority: false,
    members: [{ isVoting: true }, { isVoting: false }, { isVoting: false, status: null }],
  });
  t.like(status.members[1].problems.at(-1), { code: 'notVoting' });
  t.true(failing(await answerWith(newB, '/readyz', () => true)).includes('votes'));
  t.is((await ask(newB, '/api/force-active', { id: 'c' })).status, 400);
  t.like(await ask(newB, '/api/force-active', { id: 'b' }), { status: 200, json: { id: 'b' } });
  await answerWith(a, '/api/cluster', ({ canLose }) => canLose === 1);
});

test('can-stop: a member without a state does not count', async (t) => {
  const { start } = testCluster(t, ['a', 'b', 'c']);
  const [a, , c] = await Promise.all([start('a'), start('b'), start('c', undefined, { catchUp: false })]);
  await answerWith(a, '/api/cluster', ({ canLose }) => canLose === 1);
  await c.eject(new Error('a drill'));
  const status = await answerWith(
    a,
    '/api/cluster',
    (each) => each.members[2].status === 'disoriented' && each.members[1].isVoting,
  );
  t.is(stoppable(status), 'c');
  t.is((await ask(c, '/readyz')).status, 503);
});

test('leader transfer: any member passes the request on to the leader', async (t) => {
  const { a, b, c } = await startThree(t);
  for (const to of [b, c, a]) {
    const asked = [a, b, c].find((node) => node !== to && node.status !== 'leading') ?? to;
    await answerWith(asked, '/api/leader/transfer', ({ leader }) => leader === to.id, { to: to.id });
    await until('the new leader', () => to.status === 'leading');
  }
  t.like(await ask(a, '/api/leader/transfer', { to: 'x' }), { status: 409, json: { code: 'PAXAKOS_MEMBERS' } });
});

test('can-stop: a member that is stopping is not ready, and does not count', async (t) => {
  const { a, c } = await startThree(t);
  const lock = await c.locks.take('job', { graceMs: 60_000 });
  const stopping = c.stop();
  await answerWith(c, '/readyz', (answer) => failing(answer).includes('running'));
  const status = await answerWith(a, '/api/cluster', ({ members }: ClusterStatus) =>
    members.every(({ isVoting, status }) => isVoting && status !== null),
  );
  t.is(stoppable(status), 'c');
  await lock.release();
  await stopping;
});

test('can-stop: the only link between two members must not stop or be removed', async (t) => {
  const { a, network } = await startThree(t);
  network.cut('b', 'c');
  const status = await answerWith(a, '/api/cluster', (each) => stoppable(each) === 'b,c');
  t.is(status.canLose, 0);
  t.like(status.members[1].problems.at(-1), { code: 'unheard', message: 'b has no direct contact with c' });
  t.like(await answerWith(a, '/api/can-stop?id=a', ({ reason }) => reason.includes('each other: b, c')), {
    canStop: false,
  });
  t.like((await ask(a, '/api/members/remove', { id: 'a' })).json, { code: 'PAXAKOS_ADMIN_UNSAFE' });
  // By now, their messages may pass through a.
  t.false((await ask(a, '/api/can-stop?id=a')).json.canStop);
  network.heal();
  await answerWith(a, '/api/cluster', ({ canLose }) => canLose === 1);
});

test('can-stop: says so if it cannot know that the survivors hear each other', async (t) => {
  const { start } = testCluster(t, ['a', 'b', 'c']);
  const [a] = await Promise.all([start('a'), start('b', {}, { admin: false }), start('c', {}, { admin: false })]);
  t.regex((await answerWith(a, '/api/can-stop?id=a', ({ canStop }) => canStop)).reason, /if b, c hear each other/);
});

test('members: a change that contradicts a member is refused with the command that was meant', async (t) => {
  const a = await startAlone(t);
  const b = { id: 'b', address: 'tcp://127.0.0.1:1', votes: false };
  const change = (name: string, body: object) => ask(a, `/api/members/${name}`, body);
  for (const member of [b, b, 'a']) t.is((await change('add', { member })).status, 200);
  for (const [name, body, remedy] of [
    ['add', { member: { ...b, id: ' b', address: 'x y' }, force: true }, /members set-address b 'x y'$/],
    ['add', { member: 'b' }, /members promote b$/],
    ['add', { member: { id: 'a', votes: false } }, /members remove a$/],
    ['add', { member: { id: 'c', address: 'tcp://LocalHost:1' } }, /members replace b c --address tcp:/],
    ['replace', { id: 'a', member: { id: 'c', address: b.address } }, /members replace b c/],
    ['set-address', { id: 'a', address: b.address }, /members set-address b ADDRESS/],
  ] as const) {
    const { status, json } = await change(name, body);
    t.deepEqual([status, json.effect], [409, 'none']);
    t.regex(json.remedy, remedy);
  }
  t.deepEqual((await ask(a, '/api/members')).json, { members: [{ id: 'a' }, b], isStale: false });
  t.is((await change('replace', { id: 'b', member: { ...b, id: 'c' } })).status, 200);
  t.is((await change('set-address', { id: 'a', address: b.address, force: true })).status, 200);
  const rivals = await Promise.all(['x', 'y'].map((address) => change('add', { member: { ...b, address } })));
  t.deepEqual(new Set(rivals.map(({ status }) => status)), new Set([200, 409]));
});

test('leader transfer: asks again if the leader has lost its office since the survey', async (t) => {
  const { a, b, c } = await startThree(t);
  let calls = 0;
  for (const { leadership } of [a, b, c])
    leadership.transfer = () =>
      ++calls === 1 ? Promise.reject(new LostError('none', undefined)) : Promise.resolve('c');
  t.deepEqual((await ask(a, '/api/leader/transfer', {})).json, { leader: 'c' });
  t.is(calls, 2);
});
