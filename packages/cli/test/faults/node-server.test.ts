// Goal: a node serves appends, its state, its status and its events over HTTP. Method: one node on an in-memory network.
import { request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Clock, createNode, type NodeInfo } from '@paxakos/core';
import { memoryNetwork, volatileStorage } from '@paxakos/core/memory';
import { livenessMs, TestClock } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { calculators } from '../../src/demo/calculator/calculator.ts';
import { calculatorCodec } from '../../src/demo/calculator/calculator-codec.ts';
import type { Answer } from '../../src/demo/node/answer.ts';
import { NodeServer } from '../../src/demo/node/node-server.ts';

async function served(t: ExecutionContext, options: { members?: NodeInfo[]; clock?: Clock } = {}) {
  const node = await createNode({
    id: 'n1',
    members: [{ id: 'n1' }],
    state: calculators,
    codec: calculatorCodec,
    transport: memoryNetwork().transport('n1'),
    storage: volatileStorage(),
    ...options,
  }).start();
  const server = new NodeServer(node);
  const url = await server.listen();
  t.teardown(async () => {
    await server.close();
    await node.stop();
  });
  const post = async (body: string, headers: Record<string, string> = {}) => {
    // On a slow machine, the server may close an idle connection just when it is used again.
    const response = await fetch(`${url}/append`, {
      method: 'POST',
      body,
      headers: { connection: 'close', ...headers },
    });
    const text = await response.text();
    const lines = text
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as Answer);
    return { code: response.status, lines };
  };
  return { node, url, post };
}

test('POST /append: answers a single operation with a single JSON object', async (t) => {
  const { post } = await served(t);
  const json = { 'content-type': 'application/json' };
  t.deepEqual(await post('{"type":"add","value":3,"id":"a"}', json), {
    code: 200,
    lines: [{ id: 'a', round: 1, value: 3 }],
  });
  t.deepEqual(await post('{"type":"add",\n"value":3,\n"id":"a"}', json), {
    code: 200,
    lines: [{ id: 'a', round: 1, value: 3, repeated: true }],
  });
  t.like((await post('mul 5\n')).lines[0], { round: 3, value: 15 });
});

test('POST /append: answers 400 if the operation is invalid, and 409 if its id is taken', async (t) => {
  const { post } = await served(t);
  t.like(await post('{"type":"pow","value":3}'), { code: 400, lines: [{ error: 'INVALID' }] });
  t.like(await post('x'.repeat(70_000)), { code: 400, lines: [{ error: 'INVALID' }] });
  t.like(await post('x'.repeat(70_000), { 'content-type': 'application/json' }), { code: 400 });
  await post('{"type":"add","value":3,"id":"a"}');
  t.like(await post('{"type":"sub","value":3,"id":"a"}'), { code: 409, lines: [{ id: 'a', error: 'ID_TAKEN' }] });
});

test('POST /append: a retry with "ID" counts once, and deep nesting fails only its own line', async (t) => {
  const { post } = await served(t);
  const operation = '{"type":"add","value":3,"ID":"a"}';
  await post(operation);
  t.deepEqual((await post(operation)).lines, [{ id: 'a', round: 1, value: 3, repeated: true }]);
  const deep = `{"type":"add",\n"value":${'['.repeat(30_000)}${']'.repeat(30_000)}}`;
  t.like(await post(deep, { 'content-type': 'Application/JSON' }), { code: 400, lines: [{ error: 'INVALID' }] });
  t.like((await post(`${deep.replace('\n', '')}\nadd 1`)).lines, [{ error: 'INVALID' }, { value: 4 }]);
});

test('node server: answers 400 to an empty body, 405 to a wrong method, and 404 to an unknown path', async (t) => {
  const { url, post } = await served(t);
  for (const headers of [{}, { 'content-type': 'application/json' }]) {
    t.like(await post('', headers), { code: 400, lines: [{ error: 'INVALID' }] });
  }
  t.regex((await post('')).lines[0]?.reason ?? '', /the body is empty: send an operation, such as/);
  for (const [method, path, right] of [
    ['GET', '/append', 'POST'],
    ['PUT', '/append', 'POST'],
    ['POST', '/status', 'GET'],
    ['DELETE', '/state', 'GET'],
  ] as const) {
    const response = await fetch(`${url}${path}`, { method });
    t.is(response.status, 405);
    t.is(response.headers.get('allow'), right);
    t.like(await response.json(), {
      error: 'METHOD_NOT_ALLOWED',
      reason: `${method} is not allowed for ${path}: use ${right}`,
    });
  }
  for (const path of ['//status', '//', '//:x', '/status/', '/Status', '/nothing?x=1']) {
    const code = await new Promise((resolve) => {
      const { port } = new URL(url);
      request({ host: '127.0.0.1', port, path }, (response) => resolve(response.resume().statusCode)).end();
    });
    t.is(code, 404, path);
  }
  for (const path of ['/append/', '/api/Status.json', '/apend'])
    t.like(await (await fetch(`${url}${path}`, { method: 'POST' })).json(), {
      reason: `there is no path ${path}: use POST /append, GET /state, GET /status, GET /events, GET /`,
    });
  t.is((await fetch(`${url}/status?x=1`)).status, 200);
});

test('POST /append: answers line by line, in order, and continues after an invalid line', async (t) => {
  const { post } = await served(t);
  const lines = Array.from({ length: 5_000 }, (_, index) => (index === 41 ? 'what?' : 'add 1'));
  const answers = await post(`${lines.join('\n')}\n`);
  t.is(answers.code, 200);
  t.deepEqual(
    answers.lines.map(({ line }) => line),
    lines.map((_, index) => index + 1),
  );
  t.like(answers.lines[41], { line: 42, error: 'INVALID' });
  t.is(answers.lines[4_999]?.value, 4_999);
  t.deepEqual((await post('add 1', { 'content-type': 'application/x-ndjson' })).lines[0]?.line, 1);
  t.deepEqual(await post('', { 'content-type': 'application/x-ndjson' }).catch(() => 'nothing'), 'nothing');
});

// This test can block the event loop for seconds. If other tests ran at the same time, their idle connections could expire just
// as they are reused.
test.serial('POST /append: stops reading operations if the client stops reading the answers', async (t) => {
  const { node, url } = await served(t);
  const outgoing = request(`${url}/append`, { method: 'POST', headers: { 'content-type': 'application/x-ndjson' } });
  outgoing.on('error', () => {});
  outgoing.on('response', (response) => response.pause());
  const lines = `${Array.from({ length: 1_000 }, () => 'add 1').join('\n')}\n`;
  let sent = 0;
  const isFull = await new Promise<boolean>((resolve) => {
    const send = (): void => {
      if (sent >= 5_000) return resolve(false);
      sent += 1;
      if (outgoing.write(lines)) setImmediate(send);
      else {
        const timer = setTimeout(() => resolve(true), 1_000);
        outgoing.once('drain', () => {
          clearTimeout(timer);
          send();
        });
      }
    };
    send();
  });
  t.true(isFull);
  t.true(node.round < sent * 1_000);
  outgoing.destroy();
});

test('POST /append: aborts the appends of a client that disconnects', async (t) => {
  // The second member never starts, and the clock stands still. So an append can neither succeed nor time out.
  const { node, url } = await served(t, { members: [{ id: 'n1' }, { id: 'n2' }], clock: new TestClock().view() });
  const queued = async (count: number): Promise<void> => {
    const until = performance.now() + livenessMs;
    while ((await node.health()).queuedAppends !== count && performance.now() < until) await sleep(5);
    t.is((await node.health()).queuedAppends, count);
  };
  const outgoing = request(`${url}/append`, { method: 'POST', headers: { 'content-type': 'application/x-ndjson' } });
  outgoing.on('error', () => {}).write('add 1\n'.repeat(20));
  await queued(20);
  outgoing.destroy();
  await queued(0);
});

test('POST /append: answers 503 if the append fails, and says whether the operation may still be committed', async (t) => {
  const { node, post } = await served(t);
  await post('add 1');
  await node.eject('for the test');
  const { code, lines } = await post('{"type":"add","value":3,"id":"a"}');
  t.is(code, 503);
  t.like(lines[0], { id: 'a', error: 'PAXAKOS_DISORIENTED' });
  t.true(['none', 'unknown'].includes(lines[0]?.effect ?? ''));
});

test('GET /state and GET /status: return the state, the status and the round of the node', async (t) => {
  const { url, post } = await served(t);
  await post('{"type":"add","value":3,"id":"a"}');
  const state = await fetch(`${url}/state`);
  t.is(state.headers.get('paxakos-round'), '1');
  t.is(await state.text(), '{"value":3,"base":0,"forgotten":0,"operations":[\n["a",1,"add",3,3]]}\n');
  t.like(await (await fetch(`${url}/status`)).json(), {
    id: 'n1',
    status: 'leading',
    participation: 'active',
    round: 1,
    committed: 1,
    leader: 'n1',
    members: [{ id: 'n1' }],
    value: 3,
    applied: 1,
    appended: 1,
  });
  t.is((await fetch(`${url}/nothing`)).status, 404);
});

test('node server: refuses requests from web pages, based on the Origin and Host headers', async (t) => {
  const { url, post } = await served(t);
  t.is((await post('add 1', { origin: 'https://example.com' })).code, 403);
  const { port } = new URL(url);
  const code = await new Promise((resolve) => {
    const outgoing = request({ host: '127.0.0.1', port, path: '/state', headers: { host: 'evil.example' } });
    outgoing.on('response', (response) => resolve(response.resume().statusCode)).end();
  });
  t.is(code, 403);
});

test('GET /events: streams events of the requested types as they happen', async (t) => {
  const { url, post } = await served(t);
  t.is((await fetch(`${url}/events?types=nonsense`)).status, 400);
  const ending = new AbortController();
  const response = await fetch(`${url}/events?types=apply`, { signal: ending.signal });
  t.is(response.headers.get('content-type'), 'text/event-stream');
  await post('{"type":"add","value":3,"id":"a"}');
  let text = '';
  const decoder = new TextDecoder();
  for await (const chunk of response.body as unknown as AsyncIterable<Uint8Array>) {
    text += decoder.decode(chunk);
    if (text.includes('event: apply')) break;
  }
  ending.abort();
  t.regex(text, /^event: init\ndata: \{"type":"init"/);
  t.regex(text, /event: apply\ndata: \{"type":"apply","round":1,"entry":\{.*\}\n\n$/s);
});
