// One member or client of a cluster in which two releases of the packages work together:
//
//   node upgrade-node.mjs member|client ID DIRECTORY BUS [KEY]
//
// The test puts a copy of this file next to the packages of each release. So the file can use only features that both releases have. Every
// process appends entries, and raises a counter in a map while it holds a lock. The test chooses the leader.
import { setTimeout as sleep } from 'node:timers/promises';
import { authenticated } from '@paxakos/authenticated';
import { applyWith, connect, connectTransport, fsStorage, startNode } from 'paxakos';

const [, , role, id, directory, bus, key] = process.argv;
const linearizable = { consistency: 'linearizable' };
const report = (message) => process.send(message);
const reportProblem = (problem, error) =>
  report({ type: 'problem', problem, reason: String(error), code: error?.code });

/** A state that lists the ids of all entries in their order. */
class Notes {
  constructor(ids = []) {
    this.ids = ids;
  }
  apply = applyWith({ note: (entry) => this.ids.push(entry.id) });
  freeze = () => [...this.ids];
}

/** All entries are sent to this node. If it is `undefined`, there is no load. */
let leader;
let stepsRunning = 0;
/** The kinds of steps for which the test waits. A restart takes seconds, and that long a full load would take the processors from other tests. */
let awaited = [];

/** Runs `step` again and again while there is a leader. */
async function repeat(kind, step) {
  for (let count = 1; ; count += 1) {
    for (let ms = 0; ms < 1_000 && !awaited.includes(kind); ms += 50) await sleep(50);
    await sleep(10);
    if (leader === undefined) continue;
    stepsRunning += 1;
    // A failed step may still take effect. That does not matter, because the test only checks the steps that succeeded.
    await step(count).catch(() => undefined);
    stepsRunning -= 1;
  }
}

async function append(node, count) {
  const entry = { id: `${id} ${process.pid} ${count}`, type: 'note', text: 'x'.repeat(count % 10 === 0 ? 5_000 : 50) };
  const commit = await node.append(entry);
  report({ type: 'appended', id: entry.id });
  await commit.applied();
}

const raiseCounter = ({ locks, maps }) =>
  locks.using('counter', async (lock) => {
    const { value = { count: 0, token: 0 }, version = 'absent' } =
      (await maps.shared.get('counter', linearizable)) ?? {};
    if (value.token >= lock.token && lock.isHeld)
      reportProblem(`its token ${lock.token} is not the greatest`, value.token);
    await maps.shared.set('counter', { count: value.count + 1, token: lock.token }, { if: version });
    report({ type: 'counted', count: value.count + 1 });
  });

async function startMember(shared) {
  const node = await startNode({
    ...shared,
    state: { create: () => new Notes(), thaw: (ids) => new Notes(ids) },
    // The nodes retain almost no old entries for other nodes, so a node that loses its disk needs a snapshot.
    storage: fsStorage({ directory, segmentBytes: 16_384, retain: { entries: 0 } }),
    ...(process.env.FORMAT_MAX && { formatVersionMax: Number(process.env.FORMAT_MAX) }),
    schedules: true,
    snapshotEveryBytes: 32_768,
    tuning: { recentBytesMax: 1 },
    features: { delegation: { delegatee: () => leader } },
    // The lock of a killed member blocks the others for this time.
    locks: { durationMs: 3_000 },
  });
  node.schedules
    .run('tick', 500, ({ scheduledAt }) => report({ type: 'ticked', at: Number(scheduledAt) }))
    .catch((error) => reportProblem('its schedule has ended', error));
  node.on('install', () => report({ type: 'installed' }));
  node.on('trouble', ({ trouble }) => {
    const isFormat = trouble.type === 'damaged' || /^a (frame|message) was refused/.test(trouble.reason ?? '');
    if (isFormat) reportProblem(`it cannot read a message of ${trouble.peer ?? 'a peer'}`, trouble.reason);
  });
  node.on('eject', ({ reason }) => reportProblem('it has discarded its state', reason));
  node.on('failure', ({ error }) => reportProblem('it has failed', error));
  node.on('hookError', ({ hook, error }) => reportProblem(`an error occurred in ${hook}`, error));
  return node;
}

/** A client also holds a lock of its own during the whole test. */
async function startClient(shared) {
  const client = await connect({ ...shared, locks: { durationMs: 120_000 } });
  const { signal } = await client.locks.take(id);
  signal.addEventListener('abort', () => reportProblem('it has lost its lock', signal.reason));
  return client;
}

async function stateOf(node) {
  const counter = (await node.maps.shared.get('counter', linearizable))?.value.count;
  const holders = await Promise.all(['old-client', 'new-client'].map((name) => node.locks.holdersOf(name)));
  const ids = role === 'member' ? await node.read(({ own }) => [...own.ids], linearizable) : undefined;
  return { ids, counter, holders: holders.flat().map((holder) => holder.node) };
}

process.on('disconnect', () => process.exit());
try {
  const transport = key === undefined ? bus : authenticated(await connectTransport(bus), { key });
  const shared = { id, members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }], transport, maps: { shared: true } };
  const node = await (role === 'member' ? startMember : startClient)(shared);
  const answers = {
    lead: (message) => (leader = message.leader),
    hurry: (message) => (awaited = message.awaited),
    look: () => {
      const { committed, participation, round, status } = node;
      const isIdle = leader === undefined && stepsRunning === 0;
      report({ type: 'look', committed, round, status, votes: participation?.type === 'active', isIdle });
    },
    state: async () => report({ type: 'state', state: await stateOf(node).catch(() => undefined) }),
    stop: async () => {
      await node.stop();
      process.exit();
    },
  };
  process.on('message', (message) => void answers[message.type](message));
  report({ type: 'started' });
  void repeat('appends', (count) => append(node, count));
  void repeat('counts', () => raiseCounter(node));
} catch (error) {
  reportProblem('it cannot start', error);
}
