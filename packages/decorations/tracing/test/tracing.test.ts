// Goal: appends, locks and scheduled runs have spans, and the user's function runs inside its span. Method: a node and a client on a virtual
// clock, with the real SDK and its context manager.
import { createRequire } from 'node:module';
import { context, SpanStatusCode, trace } from '@opentelemetry/api';
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks';
import { BasicTracerProvider, InMemorySpanExporter, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-base';
import { clients, connect } from '@paxakos/client';
import { coordinated, elections, locks, maps } from '@paxakos/coordination';
import { createNode } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { schedules } from '@paxakos/schedules';
import { add, TestClock, testStates } from '@paxakos/testing';
import test from 'ava';
import { traceClient, tracing } from '../src/index.ts';

context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());

async function traced(kind: 'member' | 'client', globalApi?: typeof trace) {
  const exporter = new InMemorySpanExporter();
  const tracerProvider = new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
  const clock = new TestClock();
  const network = memoryNetwork({ clock: clock.view() });
  const common = (id: string) => ({
    id,
    members: [{ id: 'a' }],
    transport: network.transport(id),
    clock: clock.view(),
  });
  const starting = createNode({ ...common('a'), state: coordinated(testStates()) })
    .with(clients())
    .with(locks())
    .with(elections())
    .with(maps({ stock: true }))
    .with(schedules({ wallClock: () => Date.UTC(2030, 0) + clock.now }))
    .with(tracing(globalApi ? {} : { tracerProvider }))
    .start();
  const node = await clock.run(starting);
  globalApi?.setGlobalTracerProvider(tracerProvider);
  const client =
    kind === 'client' && (await clock.run(connect({ ...common('x'), schedules: true, maps: { stock: true } })));
  const process = (client ? traceClient(client, { tracerProvider }) : node) as unknown as typeof node;
  const tracer = tracerProvider.getTracer('test');
  const inSpan = <Result>(name: string, work: () => Promise<Result>) =>
    tracer.startActiveSpan(name, (span) => work().finally(() => span.end()));
  const spans = () => exporter.getFinishedSpans();
  const nameOf = (id: string | undefined) => spans().find((span) => span.spanContext().spanId === id)?.name;
  const tree = () =>
    spans().map(({ name, parentSpanContext }) => `${nameOf(parentSpanContext?.spanId) ?? ''} > ${name}`);
  return { process, clock, inSpan, tree, spans, span: (name: string) => spans().find((each) => each.name === name) };
}

for (const kind of ['member', 'client'] as const) {
  test(`tracing: the function of a lock runs in its span, and renewals have none, on a ${kind}`, async (t) => {
    const { process, clock, inSpan, tree, span } = await traced(kind);
    const name = '<script>"\n';
    const work = async ({ token }: { token: number }) => {
      await new Promise<void>((resolve) => clock.view().after(20_000, resolve));
      const { round } = await process.append(add());
      await inSpan('query', async () => {});
      return { token, round };
    };
    const { token, round } = await clock.run(inSpan('request', () => process.locks.using(name, work)));
    await clock.run(process.elections.run('leader', () => {}));
    t.deepEqual(tree(), [
      'paxakos.lock > paxakos.lock.take',
      'paxakos.lock > paxakos.append',
      'paxakos.lock > query',
      'request > paxakos.lock',
      ' > request',
    ]);
    const id = { 'paxakos.node.id': process.id };
    t.deepEqual(span('paxakos.lock.take')?.attributes, { ...id, 'paxakos.lock.names': [name], 'paxakos.token': token });
    t.deepEqual(span('paxakos.append')?.attributes, { ...id, 'paxakos.entry.type': 'add', 'paxakos.round': round });
  });

  test(`tracing: a scheduled run begins a trace, and its job runs in it, on a ${kind}`, async (t) => {
    const { process, clock, inSpan, tree, span } = await traced(kind);
    const ending = new AbortController();
    const job = async () => {
      await inSpan('query', async () => {});
      ending.abort();
      throw new RangeError('no');
    };
    await clock.run(inSpan('start', () => process.schedules.run('report', 1_000, job, { signal: ending.signal })));
    t.deepEqual(tree(), ['paxakos.schedule.run > query', ' > paxakos.schedule.run', ' > start']);
    t.like(span('paxakos.schedule.run'), {
      status: { code: SpanStatusCode.ERROR, message: 'no' },
      attributes: { 'paxakos.schedule.name': 'report', 'paxakos.schedule.attempt': 1, 'error.type': 'RangeError' },
    });
  });

  test(`tracing: each write to a map has one span, without its key or value, on a ${kind}`, async (t) => {
    const { process, clock, inSpan, tree, spans } = await traced(kind);
    const { stock } = process.maps;
    const request = async () => {
      await stock.set('SECRET', 'SECRET', { ttlMs: 1_000 });
      await stock.increment('count');
      await stock.get('count');
      await stock.delete('count');
      await process.maps.transaction((maps) => maps.stock.set('SECRET', 1));
      await t.throwsAsync(stock.set('SECRET', 2, { if: 'absent' }));
    };
    await clock.run(inSpan('request', request));
    const calls = ['set', 'increment', 'delete', 'transaction', 'set'];
    t.deepEqual(tree(), [...calls.map((call) => `request > paxakos.map.${call}`), ' > request']);
    t.like(spans()[4]?.attributes, { 'paxakos.map.name': 'stock', 'error.type': 'PAXAKOS_MAP_CONFLICT' });
    t.notRegex(JSON.stringify(spans().map(({ attributes, events, status }) => [attributes, events, status])), /SECRET/);
  });

  test(`tracing: each run of a job links to the request that planned it, on a ${kind}`, async (t) => {
    const { process, clock, inSpan, tree, spans, span } = await traced(kind);
    const { schedules, maps } = process;
    // Both transactions share one attempt, and each job must still get the span of its own request.
    const inTransaction = (key: string) => inSpan(key, () => maps.transaction((_, { plan }) => plan('mail', key)));
    const direct = inSpan('direct', () => schedules.plan('mail', 'direct'));
    await clock.run(Promise.all([direct, inTransaction('first'), inTransaction('second')]));
    t.true(tree().includes('direct > paxakos.schedule.plan'));
    const runs: [key: string, spanId: string | undefined][] = [];
    const send = ({ key }: { key: string }) => {
      runs.push([key, trace.getActiveSpan()?.spanContext().spanId]);
      throw new Error('the provider is down');
    };
    void schedules.handle('mail', send, { failed: 'retry', attemptsMax: 2 });
    await clock.until(() => runs.length === 6);
    await clock.run(new Promise<void>((resolve) => clock.view().after(1_000, resolve)));
    t.true(await clock.run(schedules.retry('mail', 'first')));
    await clock.until(() => runs.length === 8);
    for (const [key, spanId] of runs) {
      const run = spans().find((each) => each.spanContext().spanId === spanId);
      const planner = spans().find((each) => each.parentSpanContext?.spanId === span(key)?.spanContext().spanId);
      const { traceId, spanId: plannerId } = planner?.spanContext() ?? {};
      t.like(run?.links, [{ context: { traceId, spanId: plannerId, traceFlags: 1 } }]);
      t.is(run?.parentSpanContext, undefined);
    }
  });

  test(`tracing: no span shows a refused value or entry, on a ${kind}`, async (t) => {
    const { process, clock, spans } = await traced(kind);
    const value = 'SECRET'.repeat(1_000);
    const circular: Record<string, unknown> = {};
    circular.SECRET = circular;
    const calls: (() => Promise<unknown>)[] = [
      () => process.locks.take('a', { value }),
      () => process.locks.using('a', () => process.locks.take('b', { value })),
      () => process.append({ ...add(), circular } as never),
      () => process.append(value as never),
    ];
    for (const call of calls) await t.throwsAsync(clock.run(call()));
    t.is(spans().filter(({ status }) => status.code === SpanStatusCode.ERROR).length, 5);
    t.notRegex(JSON.stringify(spans().map(({ attributes, events, status }) => [attributes, events, status])), /SECRET/);
  });

  test(`tracing: errors reach the caller unchanged, and mark their spans, on a ${kind}`, async (t) => {
    const { process, clock, span } = await traced(kind);
    await t.throwsAsync(process.append(add(), { signal: AbortSignal.abort() }), { code: 'PAXAKOS_ABORTED' });
    t.like(span('paxakos.append')?.attributes, { 'error.type': 'PAXAKOS_ABORTED', 'paxakos.effect': 'none' });
    t.is(await clock.run(process.locks.using('a', () => Promise.reject(null)).catch((error: unknown) => error)), null);
    t.is(span('paxakos.lock')?.status.code, SpanStatusCode.ERROR);
    await t.throwsAsync(process.locks.take(7 as never), { code: 'PAXAKOS_INVALID' });
  });
}

test('tracing: uses a global provider that is registered after the start, also through another copy of the API', async (t) => {
  const required = createRequire(import.meta.url)('@opentelemetry/api').trace as typeof trace;
  t.not(required, trace);
  for (const api of [required, trace]) {
    const { process, clock, tree } = await traced('member', api);
    await clock.run(process.append(add()));
    t.deepEqual(tree(), [' > paxakos.append']);
    api.disable();
  }
});

test('tracing: refuses invalid options', (t) => {
  for (const options of [{ tracer: {} }, { tracerProvider: {} }])
    t.throws(() => tracing(options as never), { code: 'PAXAKOS_INVALID' });
});
