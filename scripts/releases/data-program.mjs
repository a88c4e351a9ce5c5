// Writes the data directories of four clusters and of three replicas, or checks them. The record of a release contains a copy of each
// file `data-*.mjs`, which stays unchanged.
//
//   node data-program.mjs stop|kill   writes the directories of the nodes and replicas, a backup, an export, and facts.json;
//                                     then stops, or is killed
//   node data-program.mjs open        starts the nodes on these directories, and checks all data
//   node data-program.mjs restore     founds a new cluster from the backup, and checks all data. `paxakos restore --data` must have
//                                     placed the backup in restored-a
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { defineRecipe } from '@paxakos/coordination';
import { applyWith, BytesMap, fsStorage, RetryAfterError, StateMap, startNode, startReplica } from 'paxakos';
import { keyvStore, rateLimitStore, sessionStore } from 'paxakos/stores';
import { checkAdvanceVoter, writeAdvanceVoter } from './data-advance-voter.mjs';
import { checkFormats, writeFormats } from './data-formats.mjs';

const [, , mode] = process.argv;
const isWriting = ['stop', 'kill'].includes(mode);
const ids = ['a', 'b', 'c'];
const linearizable = { consistency: 'linearizable' };
/** The written locks expire soon after a restart. Those of a check are long, because a slow machine would lose short ones for ever. */
const shortLocks = { durationMs: isWriting ? 1_000 : 3_600_000 };
const textOf = (number) => `note ${number}: äö€`;
const noteOf = (number) => ({ id: `note ${number}`, type: 'note', number, bytes: Uint8Array.of(number, 255) });

class Notes {
  constructor({ order = [], texts, blobs } = {}) {
    this.order = [...order];
    this.texts = new StateMap(texts);
    this.blobs = new BytesMap(blobs);
  }
  apply = applyWith({
    note: ({ id, number, bytes }) => {
      this.texts.set(id, textOf(number));
      this.blobs.set(id, bytes);
      return this.order.push(number);
    },
  });
  freeze = () => ({ order: [...this.order], texts: this.texts.freeze(), blobs: this.blobs.freeze() });
}

const drafts = defineRecipe({
  name: 'drafts',
  locks: { prefix: 'acme/draft/', accessOf: (name) => ({ operation: 'drafts.write', name }) },
  map: { name: 'acme/drafts', accessOf: ({ key }) => ({ operation: 'drafts.write', name: key }) },
  create: ({ data, locks }) => ({
    write: (key, text) => locks.using(`acme/draft/${key}`, ({ token }) => data.map.set(key, { text, token })),
    all: () => data.map.entries(linearizable),
  }),
});
const features = {
  maps: { config: true, visits: true, goods: true, pair: true, sessions: true, requests: true, cache: true },
  presence: true,
  schedules: true,
  decorations: [drafts],
};
const machineMaps = { ...features.maps, exported: true, imported: true };

/** The keys of the export, in ascending order. The second value only looks like the form in which an export has bytes. */
const exportedKeys = [
  { key: 'bytes', value: { list: [Uint8Array.of(0, 1, 255)] } },
  { key: 'dollars', value: { $bytes: 'AQI=', $$map: [] } },
  { key: 'expiring', value: 1.5, ttlMs: 50 * 365 * 86_400_000 },
  { key: 'line\n"é€😀"', value: [null, true, 'line\n"é€😀"'] },
  { key: 'null', value: null },
];

/** The member module of the replica in `shop`. */
const seats = `import { applyWith, defineMember } from 'paxakos';
const seats = (free = 100) => ({ apply: applyWith({ book: ({ count }) => (free -= count) }), freeze: () => free });
export const member = defineMember({ state: { create: seats, thaw: seats }, queries: { free: (state) => state.freeze() } });
`;
/** The member module of the replica in `hall`. Version 2 has another form and another rule, and its handler plans a job. */
const doubledSeats = `import { applyWith, defineMember } from 'paxakos';
import { member as previous } from './seats.mjs';
const hall = ({ free } = { free: 100 }) => ({
  apply: applyWith({
    book({ id, count }, { plan }) {
      plan('ticket', id, { at: new Date('2200-01-01'), data: { count } });
      return (free -= 2 * count);
    },
  }),
  freeze: () => ({ free }),
});
const parts = { state: { create: hall, thaw: hall }, queries: { free: (state) => state.freeze().free } };
export const member = defineMember({ version: 2, previous, migrate: (free) => ({ free }), ...parts });
`;
const startShop = (storage, file) =>
  startReplica({ storage, member: pathToFileURL(file), maps: { visits: true }, schedules: true });
const book = async (shop, count) => (await shop.append({ id: `book ${count}`, type: 'book', count })).applied();

async function start(id) {
  const isRestoring = mode === 'restore';
  const node = await startNode({
    id,
    members: ids.map((each) => ({ id: each })),
    state: { create: () => new Notes(), thaw: (frozen) => new Notes(frozen) },
    transport: 'memory:',
    storage: fsStorage({ directory: isRestoring ? `restored-${id}` : id, segmentBytes: 16_384 }),
    // Nodes a and b store snapshots while they run. Node c has at most an early one, unless it stops cleanly.
    ...(id !== 'c' && { snapshotEveryBytes: 2_048 }),
    // The locks of c stay after a restart.
    locks: id === 'c' ? { durationMs: 3_600_000 } : shortLocks,
    ...features,
    ...(isRestoring && id !== 'a' && { starting: { as: 'founder', snapshot: await readFile('backup') } }),
  });
  // A node that discards its data would get a correct copy from the others, and hide the fault.
  node.on('eject', ({ reason }) => {
    console.error(`${id} has discarded its state`, reason);
    process.exit(1);
  });
  return node;
}

/** Takes part in a schedule for one triggered run. Resolves to the token of that run, once its end is stored. */
async function runOnce({ schedules }, name) {
  const statusOf = async () => (await schedules.list()).find((each) => each.name === name);
  const leaving = new AbortController();
  const options = { timeZone: 'Europe/Berlin', missed: 'skip', signal: leaving.signal };
  let token;
  const running = schedules.run(name, '0 3 29 2 *', (run) => (token = run.token), options);
  while ((await statusOf()) === undefined) await sleep(10);
  await schedules.trigger(name);
  const hasEnded = async () => token !== undefined && (await statusOf()).running.length === 0;
  while (!(await hasEnded())) await sleep(10);
  leaving.abort();
  await running;
  return token;
}

/** Stores a date that no test lives to see, and leaves it to other processes. */
async function planDate({ schedules }, name) {
  const leaving = new AbortController();
  const waiting = schedules.run(name, new Date('2200-01-01'), () => {}, { signal: leaving.signal });
  while (!(await schedules.list()).some((each) => each.name === name)) await sleep(10);
  leaving.abort();
  await waiting;
}

/** Counts in transactions that overlap on one key, and so rest on each other. */
const countTogether = ({ maps }) =>
  Promise.all(
    [1, 2, 3].map(() => maps.transaction(({ visits }) => visits.set('together', (visits.get('together') ?? 0) + 1))),
  );

/** Handles the jobs of a kind until `isOver` resolves to true. */
async function handleUntil({ schedules }, kind, handler, isOver, options) {
  const leaving = new AbortController();
  const handling = schedules.handle(kind, handler, { ...options, signal: leaving.signal });
  while (!(await isOver())) await sleep(10);
  leaving.abort();
  await handling;
}

/** Leaves a job that waits out a `RetryAfterError` for a year or more, and a job that waits behind it in its group. */
async function planRetryAfter(node, part) {
  const { schedules } = node;
  const kind = `throttled ${part}`;
  for (const key of ['first', 'second']) await schedules.plan(kind, key, { group: 'receiver', data: key });
  const refuse = () => Promise.reject(new RetryAfterError(366 * 86_400_000, { cause: new Error('status 429: é') }));
  const isWaiting = () => schedules.job(kind, 'first').then((job) => job.state === 'waiting' && job.attempt > 0);
  await handleUntil(node, kind, refuse, isWaiting);
}

/** Leaves jobs that are due, that wait for a date or a retry, and that have failed for good. One job is cancelled. */
async function planJobs(node, part) {
  const { maps, schedules } = node;
  const at = new Date('2200-01-01');
  await schedules.plan('mail', `due ${part}`, { data: [part, null, 'é'] });
  await schedules.plan('mail', `cancelled ${part}`);
  await maps.transaction(({ config }, { plan, cancel }) => {
    config.set(`sold ${part}`, true);
    plan('mail', `later ${part}`, { at, data: { part } });
    cancel('mail', `cancelled ${part}`);
  });
  const fail = () => Promise.reject(new Error('no answer: é'));
  for (const [kind, state, options] of [
    ['charge', 'failed', {}],
    ['call', 'waiting', { failed: 'retry', backoffMs: 3_600_000 }],
  ]) {
    await schedules.plan(kind, `${part}`, { data: part });
    const hasFailed = () => schedules.job(kind, `${part}`).then((job) => job.state === state && job.attempt > 0);
    await handleUntil(node, kind, fail, hasFailed, options);
  }
}

/** The jobs of each group, in the order of their commits, which is not that of their keys. */
const hooksOf = (group) => ['c', 'a', 'b'].map((key) => `${group}/${key}`);

/** Leaves a group that a failed job blocks, a group that is due, a paused kind, and a kind that has been resumed. */
async function planGroups(node, part) {
  const { schedules } = node;
  const kind = `hook ${part}`;
  const planAll = async (group) => {
    for (const key of hooksOf(group)) await schedules.plan(kind, key, { group });
  };
  await planAll('blocked é');
  const callReceiver = () => Promise.reject(new Error('no receiver', { cause: new Error('no route: é') }));
  await handleUntil(
    node,
    kind,
    callReceiver,
    async () => (await schedules.job(kind, 'blocked é/c')).state === 'failed',
  );
  await planAll('due');
  for (const each of [`paused ${part}`, `resumed ${part}`]) {
    await schedules.plan(each, 'first');
    await schedules.pauseKind(each);
  }
  await schedules.resumeKind(`resumed ${part}`);
}

/** Runs the command line on the directory of the running replica. */
function runCommand(...words) {
  const program = fileURLToPath(new URL('../bin/paxakos.js', import.meta.resolve('paxakos')));
  return promisify(execFile)(process.execPath, [program, ...words, '--data', 'machine', '--timeout', '60s']);
}

const exportedLines = async () =>
  (await readFile('export.jsonl', 'utf8'))
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

async function writeExport({ maps }) {
  for (const { key, value, ...expiry } of exportedKeys) await maps.exported.set(key, value, expiry);
  // The date of this key has passed before anybody imports it, although its `expiresInMs` would start again.
  await maps.exported.set('expired', 0, { ttlMs: 20_000 });
  await runCommand('map', 'export', 'exported', 'export.jsonl');
  const { expiresAt } = (await exportedLines()).find(({ key }) => key === 'expired');
  await sleep(Date.parse(expiresAt) - Date.now());
}

/** Starts a job that ignores its signal, and so still runs at a backup, a stop or a kill. Resolves to the token of that run. */
async function startEndlessJob({ schedules }, part) {
  const kind = `export ${part}`;
  await schedules.plan(kind, 'all', { data: { part } });
  const { token } = await new Promise((started, failed) => {
    const handler = (run) => new Promise(() => started(run));
    schedules.handle(kind, handler, { durationMs: 3_000, graceMs: 10 }).catch(failed);
  });
  return token;
}

/** Fills several pages of 4 KiB, which a snapshot stores as bytes. A transaction reads a range, and deletes its keys. */
async function fillPages({ maps }, part) {
  const set = (at) => maps.goods.set(`${part}/${at}/é€😀`, [at, textOf(at)], at % 5 === 0 ? { ttlMs: 86_400_000 } : {});
  await Promise.all(Array.from({ length: 250 }, (_, at) => set(at)));
  await maps.goods.set(`${part}/longer than a page`, 'é'.repeat(5_000));
  await maps.transaction(({ goods }) => {
    for (const { key } of goods.entries({ prefix: `${part}/1`, reverse: true, limit: 30 })) goods.delete(key);
  });
}

/** Returns the three stores, set up as their libraries do it. Those are left out, because their versions change. */
function storesOf({ maps }) {
  const patient = { timeoutMs: 60_000 };
  const sessions = sessionStore(maps.sessions, patient);
  const limiters = [{}, { prefix: 'login' }].map((options) =>
    rateLimitStore(maps.requests, { ...options, ...patient }),
  );
  for (const limiter of limiters) limiter.init({ windowMs: 3_650 * 86_400_000, limit: 5 });
  const caches = ['prices', undefined].map((namespace) => Object.assign(keyvStore(maps.cache, patient), { namespace }));
  const [getSession, setSession] = ['get', 'set'].map((name) => promisify(sessions[name].bind(sessions)));
  return { getSession, setSession, limiters, caches };
}

const visitorsOf = (part) => [`visitor ${part}`, `visitor ${part} `.padEnd(600, 'é')];
const sessionOf = (user) => ({ user, cookie: { originalMaxAge: 3_600_000, expires: '2200-01-01T00:00:00.000Z' } });
const cacheKeyOf = ({ namespace }, key) => (namespace === undefined ? key : `${namespace}:${key}`);

/** Uses each store with a short key, and with one that it must shorten. Resolves to the ends of the limiters' windows. */
async function fillStores(node, part) {
  const { setSession, limiters, caches } = storesOf(node);
  const resetTimes = [];
  for (const visitor of visitorsOf(part)) {
    await setSession(visitor, sessionOf(visitor));
    for (const limiter of limiters) {
      await limiter.increment(visitor);
      resetTimes.push(Number((await limiter.increment(visitor)).resetTime));
    }
    for (const cache of caches)
      await cache.set(cacheKeyOf(cache, visitor), `{"value":${part}}`, cache.namespace && 50_000 * 86_400_000);
  }
  return resetTimes;
}

/**
 * Appends three notes with tickets that name their predecessors. The last one also reaches the log before its turn, and each replay must skip
 * that entry. Resolves to the ticket of that note, and to two unused tickets that continue the order.
 */
async function appendInOrder(node, first) {
  const session = await node.session();
  const [one, two, three, ...unused] = [1, 2, 3, 4, 5].map((at) => ({
    ...session.next(),
    ...(at > 1 && { follows: 1 }),
  }));
  await node.append(noteOf(first), { session: one });
  await assert.rejects(node.append(noteOf(first + 2), { session: three }), { code: 'PAXAKOS_OUT_OF_TURN' });
  await node.append(noteOf(first + 1), { session: two });
  await node.append(noteOf(first + 2), { session: three });
  return { ticket: three, unused };
}

/**
 * Uses all features, and adds ten notes. Five of them overlap, and the last three have tickets of their own. The notes come last, so that
 * no snapshot replaces their entries in the log of c. Resolves to what a reader must find.
 */
async function writePart(node, part) {
  const facts = await useFeatures(node, part);
  const last = part * 10 + 10;
  for (const number of [last - 9, last - 8]) await node.append(noteOf(number));
  await Promise.all([7, 6, 5, 4, 3].map((back) => node.append(noteOf(last - back))));
  return { last, ...(await appendInOrder(node, last - 2)), ...facts };
}

/** Resolves to the data of all features. Whether a schedule is overdue depends on the day of the test. */
async function contentsOf({ drafts, maps, schedules }) {
  const statuses = await schedules.list();
  const kinds = ['mail', 'charge', 'call', 'hook 0', 'hook 1', 'throttled 0', 'throttled 1'];
  const limited = [maps, maps.pair, maps.sessions, maps.requests, maps.cache];
  const limits = await Promise.all(limited.map((each) => each.getLimits()));
  return {
    limits: limits.map(({ keysMax, bytesMax }) => ({ keysMax, bytesMax })),
    goods: await maps.goods.entries(linearizable),
    keys: await maps.config.entries(linearizable),
    counters: await maps.visits.entries(linearizable),
    drafts: await drafts.all(),
    schedules: statuses.map((status) => ({ ...status, isOverdue: null })),
    histories: await Promise.all(statuses.map(({ name }) => schedules.history(name))),
    jobs: await Promise.all(kinds.map((kind) => schedules.jobs(kind))),
  };
}

/** Uses maps, stores, a recipe, schedules, jobs and a lock, on a node or a replica. Resolves to what a reader must find. */
async function useFeatures(node, part) {
  const { config } = node.maps;
  await config.set(`deleted ${part}`, 0);
  await config.delete(`deleted ${part}`);
  await config.set(`kept ${part}`, { list: [part, null, 'é'] });
  await config.set(`expiring ${part}`, part, { ttlMs: 86_400_000 });
  await node.maps.visits.increment('all', 10);
  await node.maps.visits.increment(`expiring ${part}`, -1, { ttlMs: 86_400_000 });
  await config.set(`expiring ${part}`, part + 1, { keepTtl: true });
  await node.maps.visits.increment(`expiring ${part}`, -1, { keepTtl: true });
  await node.maps.setLimits({ keysMax: 200_000 + part });
  await node.maps.visits.increment('deleted/1');
  await node.maps.visits.delete({ prefix: 'deleted/' });
  await node.maps.setLimits({ map: 'pair', keysMax: 2, bytesMax: 1_000 + part });
  for (const key of ['left', 'right']) await node.maps.pair.set(key, part);
  await fillPages(node, part);
  const resetTimes = await fillStores(node, part);
  const runToken = await runOnce(node, `schedule ${part}`);
  for (const name of [`paused ${part}`, `resumed ${part}`, `removed ${part}`]) {
    await runOnce(node, name);
    await node.schedules.pause(name);
  }
  await node.schedules.resume(`resumed ${part}`);
  await node.schedules.remove(`removed ${part}`);
  await planDate(node, `date ${part}`);
  await countTogether(node);
  await planJobs(node, part);
  await planGroups(node, part);
  await planRetryAfter(node, part);
  await node.drafts.write(`draft ${part}`, 'é');
  const { token } = await node.locks.take(`lock ${part}`, { value: part });
  const jobToken = await startEndlessJob(node, part);
  return { token, runToken, jobToken, resetTimes, contents: await contentsOf(node) };
}

async function write([a, b, c], [replica, shop, hall]) {
  await book(shop, 60);
  // The shop has no job, so its maps keep the format before that of jobs.
  await countTogether(shop);
  assert.equal(await book(hall, 5), 30);
  await a.setConcurrency(77);
  const early = await writePart(a, 0);
  const { token } = await c.locks.take('held', { value: 'by c', outlivesProcess: true });
  await c.presence.join('api', { url: 'é' });
  const present = await a.presence.list('api');
  await a.members.add({ id: 'd' });
  await a.read(() => undefined, linearizable);
  await writeFile('backup', await a.takeSnapshot());
  const late = await writePart(b, 1);
  const held = [{ node: 'c', token, value: 'by c' }];
  await writeExport(replica);
  const machine = await useFeatures(replica, 0);
  const tickets = await hall.schedules.jobs('ticket');
  const facts = { mode, clusterId: a.clusterId, held, present, parts: [early, late], machine, tickets };
  await writeFile('facts.json', JSON.stringify(facts));
  for (const [node, kind] of [
    [a, 'export 0'],
    [b, 'export 1'],
    [replica, 'export 0'],
  ])
    assertLike(await node.schedules.job(kind, 'all'), { state: 'running', attempt: 1 });
  if (mode === 'kill') process.kill(process.pid, 'SIGKILL');
}

/** Returns `found` without the properties that a later release has added. */
function likeRecorded(found, recorded) {
  if ([found, recorded].some((each) => typeof each !== 'object' || each === null)) return found;
  if (Array.isArray(found)) return found.map((each, at) => likeRecorded(each, recorded[at]));
  return Object.fromEntries(Object.keys(recorded).map((key) => [key, likeRecorded(found[key], recorded[key])]));
}

const assertLike = (found, recorded) => assert.deepEqual(likeRecorded(found, recorded), recorded);

/** The due job runs with its data, and so does the failed one after a retry. */
async function checkJobs(node) {
  assert.equal(await node.schedules.retry('charge', '0'), true);
  for (const [kind, key, data] of [
    ['mail', 'due 0', [0, null, 'é']],
    ['charge', '0', 0],
  ]) {
    const runs = new Map();
    const isGone = async () => (await node.schedules.job(kind, key)) === undefined;
    await handleUntil(node, kind, (run) => runs.set(run.key, run.data), isGone);
    assert.deepEqual(runs.get(key), data);
  }
}

/** The job that was running gets its second attempt. */
async function checkEndlessJob(node, part, { jobToken }) {
  const kind = `export ${part}`;
  const runs = [];
  const isGone = async () => (await node.schedules.job(kind, 'all')) === undefined;
  await handleUntil(node, kind, (run) => runs.push(run), isGone);
  assertLike(runs, [{ key: 'all', data: { part }, attempt: 2 }]);
  assert.ok(runs[0].token > jobToken, 'the tokens of a job keep rising');
}

/** The failed job has its stack, and blocks only its own group. Each group runs in the order of its commits. */
async function checkGroups(node, part) {
  const { schedules } = node;
  const kind = `hook ${part}`;
  const { error, last } = await schedules.job(kind, 'blocked é/c');
  assert.match(error, /no receiver.*no route: é/s);
  assert.match(last.stack, /callReceiver/);
  const runs = [];
  for (const group of ['due', 'blocked é']) {
    const isDone = async () => (await schedules.jobs(kind, { group })).length === 0;
    if (group !== 'due') assert.equal(await schedules.retry(kind, 'blocked é/c'), true);
    await handleUntil(node, kind, ({ key }) => runs.push(key), isDone);
    assert.deepEqual(runs.splice(0), hooksOf(group));
  }
}

/** The delayed job has kept its cause, and its place at the head of its group. */
async function checkRetryAfter(node, part) {
  const { schedules } = node;
  const kind = `throttled ${part}`;
  assert.match((await schedules.job(kind, 'first')).last.error, /status 429: é/);
  await schedules.runNow(kind, 'first');
  const runs = [];
  const isDone = async () => (await schedules.jobs(kind)).length === 0;
  await handleUntil(node, kind, ({ data, attempt }) => runs.push([data, attempt]), isDone);
  assert.deepEqual(runs, [
    ['first', 2],
    ['second', 1],
  ]);
}

/** The job of the paused kind waits while that of the resumed kind runs, and runs after `resumeKind`. */
async function checkPausedKind(node, part) {
  const { schedules } = node;
  const [paused, resumed] = [`paused ${part}`, `resumed ${part}`];
  const kinds = await schedules.jobKinds();
  assert.ok(kinds.find(({ kind }) => kind === paused).isPaused);
  const steps = [];
  const handleAll = (kind) => {
    const isGone = async () => (await schedules.job(kind, 'first')) === undefined;
    return handleUntil(node, kind, () => steps.push(kind), isGone);
  };
  const waiting = handleAll(paused);
  await handleAll(resumed);
  steps.push('resumeKind');
  await schedules.resumeKind(paused);
  await waiting;
  assert.deepEqual(steps, [resumed, 'resumeKind', paused]);
}

/** An import of the export gives the same keys, values and dates of expiry, and skips the key whose date has passed. */
async function checkExport({ maps: { imported } }) {
  await runCommand('map', 'import', 'imported', 'export.jsonl');
  assert.deepEqual(
    (await imported.entries(linearizable)).map(({ key, value }) => [key, value]),
    exportedKeys.map(({ key, value }) => [key, value]),
  );
  const dates = new Map((await exportedLines()).map(({ key, expiresAt }) => [key, Date.parse(expiresAt)]));
  for (const { key, ttlMs } of exportedKeys) {
    const { expiresInMs } = await imported.getExpiry(key);
    if (ttlMs === undefined) assert.equal(expiresInMs, undefined, key);
    else assert.ok(Math.abs(Date.now() + expiresInMs - dates.get(key)) < 3_600_000, key);
  }
}

/** The session of the recorded tickets still refuses an entry out of turn, and takes the next one. */
async function checkOrder(node, { last, unused: [next, early] }) {
  await assert.rejects(node.append(noteOf(last + 2), { session: early }), { code: 'PAXAKOS_OUT_OF_TURN' });
  assert.equal(await (await node.append(noteOf(last + 1), { session: next })).applied(), last + 1);
}

async function checkStores(node, part, { resetTimes }) {
  const { getSession, limiters, caches } = storesOf(node);
  const ends = resetTimes.values();
  for (const visitor of visitorsOf(part)) {
    assertLike(await getSession(visitor), sessionOf(visitor));
    for (const limiter of limiters) {
      const [end, { totalHits, resetTime }] = [ends.next().value, await limiter.increment(visitor)];
      // A window lasts ten years at most.
      if (Date.now() < end) assert.deepEqual([totalHits, Number(resetTime)], [3, end]);
      else assert.equal(totalHits, 1);
    }
    for (const cache of caches) assert.equal(await cache.get(cacheKeyOf(cache, visitor)), `{"value":${part}}`);
  }
}

/** Goes on with the features that `contentsOf` cannot show. */
async function checkPart(node, part, facts) {
  await assert.rejects(node.maps.pair.set('third', 0), { code: 'PAXAKOS_MAP_FULL', map: 'pair' });
  await checkStores(node, part, facts);
  await checkGroups(node, part);
  await checkRetryAfter(node, part);
  await checkPausedKind(node, part);
  await checkEndlessJob(node, part, facts);
}

async function checkShops(shop, hall, { tickets }) {
  assert.deepEqual([await shop.query('free'), await book(shop, 1)], [40, 39]);
  assert.equal(await shop.maps.visits.increment('together'), 4);
  assertLike(await hall.schedules.jobs('ticket'), tickets);
  assert.deepEqual([await hall.query('free'), await book(hall, 1)], [30, 28], 'version 2 stays in force');
}

async function checkReplica(replica, { contents, runToken, token, ...facts }) {
  assertLike(await contentsOf(replica), contents);
  assert.ok((await replica.locks.take('lock 0')).token > token, 'the tokens of a replica keep rising');
  assert.ok((await runOnce(replica, 'paused 0')) > runToken, 'the tokens of its runs keep rising');
  await checkJobs(replica);
  await checkPart(replica, 0, facts);
  await checkExport(replica);
}

/** Member d was added, but has never started. So a and b are a majority without it, and it gets the state once it starts. */
async function checkNewcomer([a, , c], number) {
  assert.deepEqual(
    a.members.all.map(({ id }) => id),
    [...ids, 'd'],
  );
  await c.stop();
  await a.append(noteOf(number));
  const d = await start('d');
  while (d.participation.type !== 'active') await sleep(10);
  assert.equal(await d.read(({ own }) => own.order.length, linearizable), number);
  await d.stop();
}

async function check(nodes, [replica, shop, hall]) {
  const facts = JSON.parse(await readFile('facts.json', 'utf8'));
  const parts = facts.parts.slice(0, mode === 'restore' ? 1 : 2);
  const { last, contents } = parts.at(-1);
  for (const [part, { ticket, token, last: repeated }] of parts.entries()) {
    const commit = await nodes[2].append(noteOf(repeated), { session: ticket });
    assert.equal(await commit.applied(), repeated, 'a repeated ticket returns its first outcome');
    const lock = await nodes[2].locks.take(`lock ${part}`);
    assert.ok(lock.token > token, 'fencing tokens keep rising');
  }
  const wasReleased = mode === 'open' && facts.mode === 'stop';
  if (!wasReleased) assert.deepEqual(await nodes[0].locks.holdersOf('held'), facts.held);
  // A member that restarts on its directory ends the presence of its former life.
  if (mode === 'restore') assertLike(await nodes[0].presence.list('api'), facts.present);
  const numbers = Array.from({ length: last }, (_, at) => at + 1);
  for (const node of nodes) {
    const found = await node.read(
      ({ own }) =>
        own.order.map((number) => [number, own.texts.get(`note ${number}`), [...own.blobs.get(`note ${number}`)]]),
      linearizable,
    );
    assert.deepEqual(
      found,
      numbers.map((number) => [number, textOf(number), [number, 255]]),
    );
    assertLike(await contentsOf(node), contents);
    assert.equal(node.clusterId === facts.clusterId, mode === 'open');
  }
  assert.equal(await nodes[1].maps.visits.increment('all'), last + 1, 'a counter goes on');
  assert.ok((await runOnce(nodes[2], 'schedule 0')) > parts[0].runToken, 'the tokens of runs keep rising');
  await checkOrder(nodes[0], parts.at(-1));
  await checkJobs(nodes[1]);
  for (const [part, recorded] of parts.entries()) await checkPart(nodes[part], part, recorded);
  if (replica !== undefined) await checkReplica(replica, facts.machine);
  if (shop !== undefined) await checkShops(shop, hall, facts);
  if (mode === 'open') await Promise.all([checkNewcomer(nodes, last + 2), checkAdvanceVoter(), checkFormats()]);
  console.log('all data is there');
}

async function startReplicas() {
  await writeFile('seats.mjs', seats);
  await writeFile('hall.mjs', doubledSeats);
  if (isWriting) {
    const first = await startShop('hall', 'seats.mjs');
    await book(first, 60);
    await first.stop();
  }
  return [
    await startReplica({ ...features, maps: machineMaps, storage: 'machine', locks: shortLocks }),
    await startShop('shop', 'seats.mjs'),
    await startShop('hall', 'hall.mjs'),
  ];
}

const nodes = await Promise.all(ids.map(start));
// The backup belongs to the three nodes.
const replicas = mode === 'restore' ? [] : await startReplicas();
const others = isWriting ? [...(await writeAdvanceVoter()), ...(await writeFormats())] : [];
await (isWriting ? write : check)(nodes, replicas);
await Promise.all([...nodes, ...replicas, ...others].map(async (each) => await each.stop()));
