// Goal: a replica repeats a read without a message, and never returns an old value (H125). Method: this process reads, and other processes
// host and write. While they work, its event loop is blocked, so only a synchronous check can notice what they have done.
import { type ChildProcess, execFileSync, fork } from 'node:child_process';
import { copyFileSync, existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { PaxakosNode } from '@paxakos/core';
import { freePort } from '@paxakos/servers';
import { dataFolder, livenessMs, type TestEnd, until } from '@paxakos/testing';
import { install } from '@sinonjs/fake-timers';
import test, { type ExecutionContext } from 'ava';
import type * as paxakos from '../../src/index.ts';
import { type Replica, type ReplicaOptions, startReplica } from '../../src/index.ts';
import type * as stores from '../../src/stores.ts';
import { keyvStore } from '../../src/stores.ts';

type Reader = Replica<{ m: unknown }>;

/** What the functions of a test share in another process. */
interface Kept {
  readonly paxakos: typeof paxakos;
  readonly stores: typeof stores;
  maps: Reader['maps'];
  node: PaxakosNode;
  stop: () => Promise<unknown>;
  isAllowed: boolean;
}

function blockUntil(what: string, isSo: () => boolean): void {
  for (let waitedMs = 0; !isSo(); waitedMs += 5) {
    if (waitedMs > 4 * livenessMs) throw new Error(`${what}: not in time`);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
  }
}

class OtherProcess {
  readonly #child: ChildProcess = fork(new URL('./cache-host.js', import.meta.url), { execArgv: [] });
  readonly #folder: string;
  #calls = 0;

  constructor(t: TestEnd) {
    this.#folder = dataFolder(t);
    t.teardown(() => void this.#child.kill('SIGKILL'));
  }

  /** Blocks until the function has ended over there. */
  run<Argument>(fn: (kept: Kept, argument: Argument) => unknown, argument?: Argument): unknown {
    const file = join(this.#folder, `${this.#calls++}`);
    this.#child.send([String(fn), argument, file]);
    blockUntil(String(fn), () => existsSync(file));
    const { value, error } = JSON.parse(readFileSync(file, 'utf8'));
    if (error !== undefined) throw new Error(error);
    return value;
  }

  /** The member runs on the main thread, where a test can reach its node. */
  host(options: ReplicaOptions & { readonly hasAuthorize?: boolean }): void {
    this.run(async (kept, { hasAuthorize, ...given }) => {
      const { defineDecoration, defineMember, startReplica: start } = kept.paxakos;
      const empty = () => ({ entryTypes: [], apply() {}, freeze: () => null });
      const member = defineMember({
        state: { create: empty, thaw: empty },
        decorations: [defineDecoration()({ name: 'kept', install: ({ node }) => Object.assign(kept, { node }) && {} })],
        ...(hasAuthorize && { authorize: () => kept.isAllowed }),
      });
      kept.isAllowed = true;
      const replica = await start({ ...given, member, maps: { m: true }, logger: false });
      Object.assign(kept, { maps: replica.maps, stop: () => replica.stop() });
    }, options);
  }

  /** A node serves no replicas, and so knows nothing of their caches. */
  openAsNode(storage: string): void {
    this.run(async (kept, directory) => {
      const options = { id: 'a', members: ['a'], transport: 'memory:' };
      const node = await kept.paxakos.startNode({
        ...options,
        storage: directory,
        maps: { m: true },
        logger: false,
        storageWaitMs: 600_000,
      });
      Object.assign(kept, { maps: node.maps, stop: () => node.stop() });
    }, storage);
  }

  set(key: string, value: unknown): void {
    this.run(({ maps }, pair) => maps.m.set(...pair), [key, value] as const);
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** True once the kernel has closed all sockets of the process: the process is a zombie, and has no other thread. Needs no event loop. */
  get hasEnded(): boolean {
    const pid = `${this.#child.pid}`;
    if (process.platform !== 'linux') return String(execFileSync('ps', ['-o', 'stat=', '-p', pid])).includes('Z');
    return /^State:\s+Z.*^Threads:\s+1$/ms.test(readFileSync(`/proc/${pid}/status`, 'utf8'));
  }
}

let readRequests = 0;
// oxlint-disable-next-line typescript/unbound-method -- the wrapper passes `this` on
const { write } = Socket.prototype;
Socket.prototype.write = function (this: Socket, ...args: Parameters<typeof write>) {
  if (typeof args[0] !== 'string' && Buffer.from(args[0]).includes('maps/')) readRequests += 1;
  return write.apply(this, args);
} as typeof write;

async function isHit(read: () => Promise<unknown>): Promise<boolean> {
  const before = readRequests;
  await read();
  return readRequests === before;
}

async function startReader(t: ExecutionContext, storage: string, more: Partial<ReplicaOptions> = {}): Promise<Reader> {
  const reader = await startReplica({ storage, canHost: false, logger: false, maps: { m: true }, ...more });
  t.teardown(() => reader.stop());
  return reader as Reader;
}

const readValue = async ({ maps }: Reader, key: string, options?: paxakos.MapReadOptions): Promise<unknown> =>
  (await maps.m.get(key, options))?.value;

/** Reads keys until they are cached, which includes the time that the feed needs to connect. */
async function cache({ maps }: Reader, keys: readonly string[], options?: paxakos.MapReadOptions): Promise<void> {
  await until('the keys are cached', () => isHit(() => Promise.all(keys.map((key) => maps.m.get(key, options)))));
  // Only the first hit of a turn is never deferred. A deferred one would let the event loop read the feed, which would hide a missing check.
  await nextTurn();
}

/** Resolves to `'waits'` if a get has no result without a member. A hit needs at most one further turn. */
async function valueAtOnce(reader: Reader, key: string): Promise<unknown> {
  const ending = new AbortController();
  const read = readValue(reader, key, { signal: ending.signal }).catch(() => 'waits');
  for (let turn = 0; turn < 3; turn += 1) await nextTurn();
  ending.abort();
  return await read;
}

const ends: (() => unknown)[] = [];
/** The tests share this process, unless they kill or pause their host. */
const shared = new OtherProcess({ teardown: (end) => void ends.unshift(end) });
test.after.always('end the shared process', async () => {
  for (const end of ends) await end();
});

async function startBoth(t: ExecutionContext, more: object = {}, host = shared) {
  const storage = join(dataFolder(t), 'data');
  host.host({ storage, ...more });
  t.teardown(() => void shared.run(({ stop }) => stop?.()));
  return { storage, host, reader: await startReader(t, storage) };
}

test.serial('H125 read cache: a repeated read sends no message, and behaves as one that does', async (t) => {
  const { storage, host, reader } = await startBoth(t);
  const { m } = reader.maps;
  host.set('k', { list: [1] });
  await cache(reader, ['k', 'absent']);
  t.true(await isHit(() => m.getMany(['absent', 'k', 'k'])));
  t.true(await isHit(() => m.get('k', { consistency: 'stale' })));
  t.false(await isHit(() => m.getMany(['k', 'other'])));
  t.true(await isHit(() => m.get('other')));
  ((await readValue(reader, 'k')) as { list: number[] }).list.push(2);
  t.deepEqual(await m.getMany(['absent', 'k']), [undefined, { key: 'k', value: { list: [1] }, version: 1 }]);
  await t.throwsAsync(m.get('k', { signal: AbortSignal.abort() }), { code: 'PAXAKOS_ABORTED' });
  const ending = new AbortController();
  const aborted = [m.get('k', { signal: ending.signal }), m.getMany(['k'], { signal: ending.signal })];
  ending.abort();
  await Promise.all(aborted.map((read) => t.throwsAsync(read, { code: 'PAXAKOS_ABORTED' })));

  const validate = (value: unknown) => ({ value: { colour: 'red', ...(value as object) } });
  const checked = await startReader(t, storage, { maps: { m: { '~standard': { version: 1, validate } } } as never });
  const first = await readValue(checked, 'k');
  await cache(checked, ['k']);
  t.deepEqual([first, await readValue(checked, 'k')], Array(2).fill({ colour: 'red', list: [1] }));

  const plain = await startReader(t, storage, { readCache: false });
  for (let read = 0; read < 3; read += 1) t.false(await isHit(() => plain.maps.m.get('k')));
  await t.throwsAsync(startReader(t, storage, { readCache: 'no' as never }), { message: /readCache.*true or false/ });

  let isDone = false;
  setTimeout(() => (isDone = true), 1);
  for (let reads = 0; !isDone && reads < 100_000; reads += 1) await m.get('k');
  t.true(isDone, 'a run of hits lets a timer run');
  const clock = install({ toFake: ['setTimeout', 'clearInterval', 'setImmediate', 'queueMicrotask', 'performance'] });
  try {
    for (let reads = 0; reads < 3_000; reads += 1) await m.get('k');
  } finally {
    clock.uninstall();
  }
  await reader.stop();
  await t.throwsAsync(m.get('k'), { code: 'PAXAKOS_SHUT_DOWN' });
  await t.throwsAsync(m.getMany(['k']), { code: 'PAXAKOS_SHUT_DOWN' });
});

test.serial('H125 read cache: each kind of change reaches a blocked reader', async (t) => {
  const { storage, host, reader } = await startBoth(t);
  const changes: [expected: unknown, change: (kept: Kept) => unknown][] = [
    [1, ({ maps }) => maps.m.set('k', 1)],
    [2, ({ maps }) => maps.m.increment('k')],
    [undefined, ({ maps }) => maps.m.delete('k')],
    [3, ({ maps }) => maps.transaction(({ m }) => ['j', 'k'].map((key) => m.set(key, 3)))],
    [undefined, ({ maps }) => maps.m.delete({ prefix: 'k' })],
    // This switches the format of the maps.
    [4, ({ maps }) => maps.m.setLimits({ keysMax: 5_000 }).then(() => maps.m.set('k', 4))],
    [
      undefined,
      async ({ maps }) => {
        await maps.m.set('k', 5, { ttlMs: 1 });
        while (await maps.m.getExpiry('k'));
      },
    ],
  ];
  for (const [expected, change] of changes) {
    await cache(reader, ['k', 'steady']);
    host.run(change);
    t.is(await readValue(reader, 'k'), expected, String(change));
    t.true(await isHit(() => reader.maps.m.get('steady')));
  }

  await cache(reader, ['j', 'k']);
  host.run(({ maps }) => maps.transaction(({ m }) => ['j', 'k'].map((key) => m.set(key, 6))));
  t.like(await reader.maps.m.getMany(['j', 'k']), [{ value: 6 }, { value: 6 }]);

  // The socket holds fewer invalidations than these.
  const keys = Array.from({ length: 400 }, (_, at) => `many/${at}`);
  await cache(reader, keys);
  host.run(async ({ maps }, all) => {
    for (const key of all) await maps.m.set(key, 7);
  }, keys);
  t.is(await readValue(reader, 'many/399'), 7);

  await cache(reader, ['k']);
  const socket = join(storage, 'replicas/cache.sock');
  rmSync(socket);
  host.set('k', 8);
  t.is(await readValue(reader, 'k'), 8);
  await until(
    'the host has put its socket back',
    () => statSync(socket, { throwIfNoEntry: false })?.isSocket() === true,
  );
  await cache(await startReader(t, storage), ['k']);

  await cache(reader, ['j']);
  host.run(async ({ maps, stores: { keyvStore } }) => {
    await maps.m.setLimits({ keysMax: 403 });
    const store = keyvStore(maps.m, { whenFull: 'evict' });
    for (let at = 0; await maps.m.getExpiry('j'); at += 1) await store.set(`${at}`, at);
  });
  t.is(await readValue(reader, 'j'), undefined);
});

test.serial('H125 read cache: no read is old after a kill, a stop, or the exchange of the directory', async (t) => {
  const [second, third] = [new OtherProcess(t), new OtherProcess(t)];
  const { storage, host, reader } = await startBoth(t, {}, new OtherProcess(t));
  host.set('k', 1);
  await cache(reader, ['k']);
  host.signal('SIGKILL');
  second.openAsNode(storage);
  second.set('k', 2);
  t.is(await valueAtOnce(reader, 'k'), 'waits');
  second.run(({ stop }) => stop());

  second.host({ storage });
  t.is(await readValue(reader, 'k'), 2);
  await cache(reader, ['k']);
  second.run(({ stop }) => stop());
  third.host({ storage });
  third.set('k', 3);
  t.is(await readValue(reader, 'k'), 3);

  // The log may have an entry that the host has never applied. A command on a read-only mount shows that entry, and cannot touch the claim.
  await cache(reader, ['k']);
  third.signal('SIGKILL');
  blockUntil('the host has ended', () => third.hasEnded);
  t.is(await valueAtOnce(reader, 'k'), 'waits');

  second.host({ storage });
  const prefix = 'keyv "":';
  await cache(reader, ['k', prefix]);
  second.signal('SIGSTOP');
  t.is(await valueAtOnce(reader, 'k'), 3);
  // No hit may count as a sign that the member is still at work.
  await t.throwsAsync(keyvStore(reader.maps.m, { timeoutMs: 200 }).clear(), { code: 'PAXAKOS_ABORTED' });
  // The new directory gets a claim with the name of the old one.
  const [claim = ''] = readdirSync(storage).filter((name) => /^claim-\d+$/.test(name));
  renameSync(storage, `${storage}.old`);
  shared.openAsNode(storage);
  shared.set('k', 4);
  copyFileSync(join(`${storage}.old`, claim), join(storage, claim));
  t.is(await valueAtOnce(reader, 'k'), 'waits');
});

test.serial('H125 read cache: authorize judges each read', async (t) => {
  const { host, reader } = await startBoth(t, { hasAuthorize: true });
  for (let read = 0; read < 3; read += 1) t.false(await isHit(() => reader.maps.m.get('k')));
  host.run((kept) => (kept.isAllowed = false));
  await t.throwsAsync(reader.maps.m.get('k'), { code: 'PAXAKOS_FORBIDDEN' });
});

test.serial(
  'H125 read cache: once the cluster has grown, it serves only stale reads, also through a snapshot',
  async (t) => {
    const addresses = await Promise.all(['a', 'b', 'c'].map(async (id) => `${id}@127.0.0.1:${await freePort()}`));
    const [transport, peers, stale] = [
      `tcp://${addresses.join()}`,
      new OtherProcess(t),
      { consistency: 'stale' } as const,
    ];
    const { host, reader } = await startBoth(t, { id: 'a', members: ['a'], transport });
    host.set('k', 1);
    await cache(reader, ['k'], stale);
    for (let read = 0; read < 3; read += 1) t.false(await isHit(() => reader.maps.m.get('k')));
    peers.run(async (kept, bus) => {
      const options = { members: ['a'], transport: bus, storage: false, maps: { m: true }, logger: false } as const;
      const [node] = await Promise.all(['b', 'c'].map((id) => kept.paxakos.startNode({ ...options, id })));
      Object.assign(kept, { node, maps: node?.maps });
    }, transport);
    host.run(({ node }) => node.members.add('b').then(() => node.members.add('c')));
    peers.run(async ({ maps, node }) => {
      while (node.members.all.length < 3 || node.participation.type === 'passive')
        await new Promise((resolve) => setTimeout(resolve, 10));
      await maps.m.set('other', 0);
    });
    for (let read = 0; read < 3; read += 1) t.false(await isHit(() => reader.maps.m.get('k')));

    await cache(reader, ['k'], stale);
    t.false(await isHit(() => reader.maps.m.get('k')));
    host.run(({ node }) => node.eject(new Error('a test')));
    peers.set('k', 2);
    host.run(({ maps }) => maps.m.getExpiry('k'));
    t.is(await readValue(reader, 'k', stale), 2);
    await cache(reader, ['k'], stale);
    host.set('k', 3);
    t.is(await readValue(reader, 'k', stale), 3);
  },
);

/** Replaces the undocumented descriptor of each Unix socket in a process, or with `'real'` restores it. */
function setDescriptors(_: unknown, { fd }: { readonly fd?: unknown }): void {
  const socket = process
    .getBuiltinModule('node:net')
    .connect('no-such.sock')
    .on('error', () => {});
  const pipe = Object.getPrototypeOf(Reflect.get(socket, '_handle'));
  socket.destroy();
  if (fd === 'real') Reflect.deleteProperty(pipe, 'fd');
  else Object.defineProperty(pipe, 'fd', { configurable: true, value: fd });
}

for (const side of ['replica', 'host'])
  for (const fd of [undefined, 'a text'])
    test.serial(
      `H125 read cache: if the descriptor of a socket is ${fd} in the ${side}, each read asks the member`,
      async (t) => {
        const { host, reader } = await startBoth(t);
        const set = (to: unknown): unknown =>
          side === 'host' ? host.run(setDescriptors, { fd: to }) : setDescriptors(null, { fd: to });
        await cache(reader, ['k']);
        set(fd);
        t.teardown(() => void set('real'));
        for (const value of [1, 2, 3]) {
          host.set('k', value);
          t.is(await readValue(reader, 'k'), value);
          t.false(await isHit(() => readValue(reader, 'k')));
        }
      },
    );
