// Goal: an append owns its ticket, its doubt, its policy and its signal, whatever route its attempts take.
// Method: a decoration whose route does what each test says.
import test from 'ava';
import {
  type Attempt,
  type AttemptListener,
  type Codec,
  type DecorationHost,
  defineDecoration,
  InvalidError,
  jsonCodec,
  LostError,
  never,
  type Route,
  type RoutedAppend,
  UnacceptableError,
} from '../../src/index.ts';
import { type StartOptions, TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

/** `next` is the route to the protocol of node b, wherever the append was made. */
type Begin = (append: RoutedAppend, listener: AttemptListener, next: Route, host: DecorationHost) => Attempt;

const idle: Attempt = { cancel: () => {}, drop: () => {} };
const deaf: AttemptListener = { onCommit: () => {}, onFailure: () => {}, onStall: () => undefined };

async function routed(begin: Begin, options: StartOptions = {}, disks = false): Promise<TestCluster> {
  let next: Route;
  const decoration = defineDecoration()({
    name: 'routed',
    install(host) {
      host.aroundRoute((own) => {
        if (host.node.id === 'b') next = own;
        return { begin: (append, listener) => begin(append, listener, next, host) };
      });
      return {};
    },
  });
  const cluster = new TestCluster({ disks });
  await cluster.startAll({ ...options, build: (builder) => builder.with(decoration) });
  return cluster;
}

function failing(listener: AttemptListener, error: unknown): Attempt {
  queueMicrotask(() => listener.onFailure(error));
  return idle;
}

test('route: an entry is encoded once for all attempts, and for the node that receives it', async (t) => {
  let encodings = 0;
  const encode: Codec['encode'] = (value) => {
    if ((value as { type?: string }).type === 'add') encodings += 1;
    return jsonCodec.encode(value);
  };
  const cluster = await routed(
    (append, listener, next, host) => {
      append.prepareToLeave();
      if (append.attempts < 2) return failing(listener, new LostError('unknown', undefined));
      return next.begin(host.receiveAppend(append), listener);
    },
    { codec: { ...jsonCodec, encode } },
  );
  const commit = await cluster.clock.run(cluster.node('a').append(add(5)));
  t.is(await commit.applied(), 5);
  t.is(encodings, 1);
  await cluster.stopAll();
});

test('route: after an attempt whose effect is unknown, an entry without a ticket gets no other attempt', async (t) => {
  let attempts = 0;
  const cluster = await routed((_, listener) => {
    attempts += 1;
    return failing(listener, new LostError('unknown', undefined));
  });
  t.like(await cluster.clock.failure(cluster.node('a').append(add(1))), { effect: 'unknown' });
  t.is(attempts, 1);
  await cluster.stopAll();
});

test('route: the effect stays unknown if a later attempt has none', async (t) => {
  const doubt = new LostError('unknown', undefined);
  const cluster = await routed((append, listener) => {
    append.prepareToLeave();
    return failing(listener, append.attempts === 0 ? doubt : new UnacceptableError(undefined));
  });
  t.is(await cluster.clock.failure(cluster.node('a').append(add(1))), doubt);
  await cluster.stopAll();
});

test('route: an append whose first copy is applied ends at once, and drops the attempt of its second copy', async (t) => {
  const drops: number[] = [];
  const cluster = await routed((append, listener, next, host) => {
    append.prepareToLeave();
    if (append.attempts > 0) return { ...idle, drop: () => void drops.push(append.attempts) };
    const copy = host.receiveAppend(append);
    host.clock.after(100, () => next.begin(copy, deaf));
    return failing(listener, new LostError('unknown', undefined));
  });
  const commit = await cluster.clock.run(cluster.node('a').append(add(3)));
  t.is(await commit.applied(), 3);
  t.deepEqual(drops, [1]);
  await cluster.stopAll();
});

test('route: an applied entry with the same id but other contents does not end an append', async (t) => {
  const cluster = await routed((append, listener, next, host) => {
    append.prepareToLeave();
    const { kind, id, rounds, leadership } = append;
    const payload = jsonCodec.encode({ type: 'add', value: 100 });
    next.begin(host.receiveAppend({ kind, id, rounds, leadership, payload, ticket: undefined }), deaf);
    host.clock.after(5_000, () => listener.onFailure(new LostError('none', undefined)));
    return idle;
  });
  t.true((await cluster.clock.failure(cluster.node('a').append(add(3), { retry: never }))) instanceof LostError);
  await cluster.stopAll();
});

test('receiveAppend: refuses an entry that no node could apply', async (t) => {
  const hosts: DecorationHost[] = [];
  const cluster = await routed((append, listener, next, host) => {
    hosts.push(host);
    return next.begin(append, listener);
  });
  await cluster.clock.run(cluster.node('a').append(add(1)));
  const good = { kind: 'application', id: 'x', ticket: undefined, rounds: undefined, leadership: 'acquire' } as const;
  const payload = jsonCodec.encode({ type: 'add', value: 1 });
  t.like(hosts[0]?.receiveAppend({ ...good, payload }).value, { id: 'x', value: 1 });
  for (const bad of [
    { payload: Uint8Array.of(1) },
    { payload: jsonCodec.encode({ value: 1 }) },
    { payload, id: '' },
    { payload, rounds: { from: 9, to: 3 } },
    { payload, kind: 'members' as const },
  ])
    t.throws(() => hosts[0]?.receiveAppend({ ...good, ...bad }), { instanceOf: InvalidError });
  await cluster.stopAll();
});

test('append: a burst reaches the protocol over several turns, in order', async (t) => {
  const cluster = new TestCluster();
  await cluster.startAll({ concurrency: 16_384 });
  const a = cluster.node('a');
  await cluster.clock.run(a.append(add(1)));
  const sizes: number[] = [];
  cluster.node('b').on('directive', ({ kind, rounds }) => kind === 'accept' && sizes.push(rounds.to - rounds.from + 1));
  // The default ids grow with each earlier test, and longer ones would not fit into one message.
  const commits = await cluster.clock.run(
    Promise.all(Array.from({ length: 4_500 }, (_, at) => a.append(add(1, String(at))))),
  );
  t.true(commits.every(({ round }, at) => round === at + 2));
  t.deepEqual(sizes, [4_096, 404]);
  await cluster.stopAll();
});

test('append: the callers of a run that is applied in slices append in one run again', async (t) => {
  const cluster = new TestCluster();
  await cluster.startAll({ concurrency: 16_384 });
  const a = cluster.node('a');
  await cluster.clock.run(a.append(add(1)));
  const sizes: number[] = [];
  cluster.node('b').on('directive', ({ kind, rounds }) => kind === 'accept' && sizes.push(rounds.to - rounds.from + 1));
  const once = async (): Promise<unknown> => (await a.append(add(1))).applied();
  await cluster.clock.run(Promise.all(Array.from({ length: 3_000 }, () => once().then(once))));
  t.deepEqual(sizes, [3_000, 3_000]);
  await cluster.stopAll();
});

test('append: ends if its retry policy or its route aborts the signal', async (t) => {
  const [inPolicy, inRoute] = [new AbortController(), new AbortController()];
  const cluster = await routed((append, listener) => {
    if (append.options?.signal === inRoute.signal) inRoute.abort();
    else if (append.attempts === 0) return failing(listener, new LostError('none', undefined));
    return { ...idle, cancel: (errorOf) => listener.onFailure(errorOf('none')) };
  });
  const retry = (): number => {
    inPolicy.abort();
    return 3_600_000;
  };
  for (const options of [{ signal: inPolicy.signal, retry }, { signal: inRoute.signal }]) {
    const error = await cluster.clock.failure(cluster.node('a').append(add(1), options), 1_000);
    t.like(error, { code: 'PAXAKOS_ABORTED', effect: 'none' });
  }
  await cluster.stopAll();
});

test('append: keeps its signal and its policy if the caller reuses the object with the options', async (t) => {
  const cluster = await routed((append, listener, next) =>
    append.attempts === 0 ? failing(listener, new LostError('none', undefined)) : next.begin(append, listener),
  );
  const options = { signal: new AbortController().signal, retry: (): number | undefined => 1 };
  const commit = cluster.node('b').append(add(1), options);
  Object.assign(options, { signal: AbortSignal.abort(), retry: never });
  t.is((await cluster.clock.run(commit)).round, 1);
  await cluster.stopAll();
});

const layer = (install: (host: DecorationHost) => void, name: string) =>
  defineDecoration()({
    name,
    install(host) {
      install(host as DecorationHost);
      return {};
    },
  });
const passing = layer((host) => host.aroundRoute((next) => next), 'passing');

test('aroundAppend: a wrapper below a route gets an entry that only its changes make valid', async (t) => {
  const completing = layer(
    (host) => host.aroundAppend((next) => (entry, options) => next({ ...entry, id: 'x' }, options)),
    'completing',
  );
  const cluster = new TestCluster({ ids: ['a'] });
  await cluster.startAll({ build: (builder) => builder.with(completing).with(passing) });
  t.is(await cluster.append('a', { type: 'add', value: 3 } as never), 3);
  await cluster.stopAll();
});

test('aroundAppend: a wrapper between two routes does not keep an entry with a ticket from further attempts', async (t) => {
  const errors = [new LostError('unknown', undefined), new LostError('none', undefined)];
  const tickets = new Set<unknown>();
  const leaving = layer((host) => {
    host.aroundRoute((next) => ({
      begin(append, listener) {
        append.prepareToLeave();
        tickets.add(append.ticket);
        return errors.length > 0 ? failing(listener, errors.shift()) : next.begin(append, listener);
      },
    }));
  }, 'leaving');
  const wrapping = layer((host) => host.aroundAppend((next) => next), 'wrapping');
  const cluster = new TestCluster({ ids: ['a'] });
  await cluster.startAll({ build: (builder) => builder.with(leaving).with(wrapping).with(passing) });
  t.is(await cluster.append('a', add(2)), 2);
  t.is(tickets.size, 1);
  await cluster.stopAll();
});

/** A route that reports a commit which this node never learns. */
const unlearned: Begin = (_, listener, __, host) => {
  queueMicrotask(() => listener.onCommit(host.commitOf(9)));
  return idle;
};

test('members: a signal ends a change that another node has committed, and that this node cannot apply', async (t) => {
  const cluster = await routed(unlearned);
  const controller = new AbortController();
  const change = cluster.node('a').members.add({ id: 'd' }, { signal: controller.signal });
  await cluster.clock.pass(10);
  controller.abort();
  t.like(await cluster.clock.failure(change, 1_000), { code: 'PAXAKOS_ABORTED', effect: 'unknown' });
  await cluster.stopAll();
});

test('applied: rejects if the node fails before it has learned the round', async (t) => {
  const cluster = await routed(
    (append, listener, next, host) =>
      host.node.id === 'a' ? unlearned(append, listener, next, host) : next.begin(append, listener),
    {},
    true,
  );
  const applied = (await cluster.clock.run(cluster.node('a').append(add(1)))).applied();
  Object.assign(cluster.disks.get('a') ?? {}, { mode: 'fails' });
  const [error] = await Promise.all([cluster.clock.failure(applied, 1_000), cluster.node('b').append(add(1))]);
  t.like(error, { code: 'PAXAKOS_SHUT_DOWN', effect: 'unknown' });
  await cluster.stopAll();
});

test('append: no attempt of a burst fails while the log is moving, however long the burst takes', async (t) => {
  const cluster = new TestCluster();
  await cluster.startAll({ concurrency: 2 });
  const a = cluster.node('a');
  await cluster.clock.run(a.append(add(1)));
  cluster.network.setAll({ delayMs: 100 });
  const startedAt = cluster.clock.now;
  await cluster.clock.run(Promise.all(Array.from({ length: 60 }, () => a.append(add(1), { retry: never }))));
  t.true(cluster.clock.now - startedAt > 5_000);
  await cluster.stopAll();
});
