// Uses the store under express-rate-limit, on a real server.
// biome-ignore-all lint/correctness/noUndeclaredDependencies: the test installs these packages
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import { startReplica } from 'paxakos';
import { rateLimitStore } from 'paxakos/stores';
import { runCases } from './run-cases.mjs';

const replica = await startReplica({ storage: process.argv[2], maps: { requests: true }, logger: false });
const limiterOf = (prefix, options) =>
  rateLimit({
    windowMs: 3_600_000,
    limit: 2,
    store: rateLimitStore(replica.maps.requests, { prefix, timeoutMs: 600_000 }),
    ...options,
  });

// The library checks its store during the first requests, and prints what it dislikes.
const complaints = [];
console.error = console.warn = (complaint) => complaints.push(complaint);

const [one, other, lenient] = [limiterOf('a'), limiterOf('a'), limiterOf('b', { skipSuccessfulRequests: true })];
const answer = (_, response) => response.send('yes');
const server = express()
  .get('/one', one, answer)
  .get('/other', other, answer)
  .get('/lenient', lenient, answer)
  .get('/both', limiterOf('c', { limit: 9 }), limiterOf('d'), answer)
  .use((error, _request, response, _next) => response.status(503).send(error.code))
  .listen(0, '127.0.0.1');
await once(server, 'listening');

async function visit(path) {
  const response = await fetch(`http://127.0.0.1:${server.address().port}${path}`);
  await response.text();
  return `${response.status} ${response.headers.get('x-ratelimit-remaining')}`;
}

await runCases({
  async 'two limiters with one prefix share a count'() {
    assert.deepEqual([await visit('/one'), await visit('/other'), await visit('/one')], ['200 1', '200 0', '429 0']);
    const { totalHits, resetTime } = await other.getKey('127.0.0.1');
    assert.equal(totalHits, 3);
    assert.ok(Math.abs(resetTime - Date.now() - 3_600_000) < 600_000);
  },
  async 'a reset reaches both limiters'() {
    await one.resetKey('127.0.0.1');
    assert.equal(await visit('/other'), '200 1');
  },
  async 'a successful request can be taken back'() {
    for (const _ of [1, 2, 3]) {
      assert.equal(await visit('/lenient'), '200 1');
      while ((await lenient.getKey('127.0.0.1'))?.totalHits > 0) await sleep(10);
    }
  },
  async 'two limiters on one route count separately, and the library has no complaint'() {
    assert.deepEqual([await visit('/both'), complaints], ['200 1', []]);
  },
  async 'a failure reaches the error handler'() {
    await replica.stop();
    assert.equal(await visit('/one'), '503 null');
  },
});
server.close().closeAllConnections();
