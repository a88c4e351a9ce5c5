// Goal: the routes for locks, maps, schedules and backups do what the node's own calls do. Method: HTTP requests to one node.
import { coordinated, maps } from '@paxakos/coordination';
import { createNode } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { until } from '@paxakos/testing';
import test from 'ava';
import type { LineWarning } from '../../src/index.ts';
import { answerWith, ask, open, serve, startAlone, stream, token } from '../admin-cluster.ts';

const namesOf = (items: readonly { name: string }[]) => items.map(({ name }) => name);

test('maps: set, get, list, delete and watch, with conditions and pages', async (t) => {
  const node = await startAlone(t);
  const [map, key] = ['config', '../a b?&\n'];
  const watch = await stream(node, '/api/map/watch?map=config&prefix=..');
  const { version } = (await ask(node, '/api/map/set', { map, key, value: { n: null }, if: 'absent' })).json;
  t.deepEqual(await watch.next(), { type: 'change', key, value: { n: null }, version });
  t.like((await ask(node, `/api/map/get?${new URLSearchParams({ map, key })}`)).json, {
    item: { version },
    isStale: false,
  });
  t.like(await ask(node, '/api/map/set', { map, key, value: 2, if: 'absent' }), {
    status: 409,
    json: { code: 'PAXAKOS_MAP_CONFLICT' },
  });
  await node.maps.config.set('z', new Uint8Array([1, 2]));
  t.like((await ask(node, '/api/map/list?map=config&limit=1')).json, { items: [{ key }], hasMore: true });
  t.like((await ask(node, '/api/map/list?map=config&after=a')).json, {
    items: [{ value: { $bytes: 'AQI=' }, isConverted: true }],
    hasMore: false,
  });
  t.is((await ask(node, '/api/map/delete', { map, key, if: version })).status, 200);
  t.deepEqual(await watch.next(), { type: 'change', key, version: version + 2 });
  await node.stop();
  t.like(await watch.next(), { type: 'error', code: 'PAXAKOS_STOPPED' });
});

test('maps: get and list give the remaining time, and set says if it has removed a deadline', async (t) => {
  const node = await startAlone(t);
  const [map, key, hourMs] = ['config', 'b', 3_600_000];
  await Promise.all([node.maps.config.set('a', 1), node.maps.config.set('c', 3)]);
  const { version } = (await ask(node, '/api/map/set', { map, key, value: 1, ttlMs: hourMs })).json;
  const kept = await ask(node, '/api/map/set', { map, key, value: 2, if: version, keepTtl: true });
  t.deepEqual(kept.json, { version: version + 1 });
  t.is((await ask(node, '/api/map/delete', { map, key, if: version })).status, 409);
  const { item } = (await ask(node, '/api/map/get?map=config&key=b')).json;
  const { items } = (await ask(node, '/api/map/list?map=config&reverse=true&before=c')).json;
  t.like(items, [{ key, value: 2 }]);
  t.deepEqual(items.slice(1), [{ key: 'a', value: 1, version: 1 }]);
  const { formerExpiresInMs } = (await ask(node, '/api/map/set', { map, key, value: 3 })).json;
  for (const ms of [item.expiresInMs, items[0].expiresInMs, formerExpiresInMs]) t.true(ms > hourMs / 2 && ms <= hourMs);
  t.deepEqual((await ask(node, '/api/map/set', { map, key, value: 4 })).json, { version: version + 3 });
});

test('list: a page ends at a key that a URL can hold, so the next one skips nothing', async (t) => {
  const node = await startAlone(t);
  await Promise.all(['a', 'b\ud83d', 'b😀'].map((key) => node.maps.config.set(key, 1)));
  const keysAfter = async (after: string): Promise<string[]> => {
    const { json } = await ask(node, `/api/map/list?${new URLSearchParams({ map: 'config', limit: '2', after })}`);
    const keys = json.items.map(({ key }: { key: string }) => key);
    return json.hasMore ? [...keys, ...(await keysAfter(keys.at(-1)))] : keys;
  };
  t.deepEqual(await keysAfter(''), ['a', 'b\ud83d', 'b😀']);
});

test('import: both routes name the line of each kind of mistake, and change nothing', async (t) => {
  const node = await startAlone(t);
  const mistakes: [string, RegExp][] = [
    ['[{"key":"a","value":1}]', /no complete JSON object/],
    ['{"key":"a","value":{"n":1', /no complete JSON object/],
    ["{'key':'a','value':1}", /not valid JSON/],
    ['{"key":"a","value":1}\r{"key":"b","value":1}', /not valid JSON/],
    ['{"key":"a"}', /lacks the field "value"/],
    ['{"value":1}', /lacks the field "key"/],
    ['{"key":7,"value":1}', /has the key 7/],
    ['{"key":"","value":1}', /1 to 1024 characters/],
    ['{"key":"a","value":1,"ttl":60}', /unknown field "ttl"/],
    ['{"key":"a","value":1,"expiresInMs":-1}', /"expiresInMs" -1/],
    ['{"key":"a","value":1,"expiresInMs":"60"}', /"expiresInMs" "60"/],
    ['{"key":"a","value":1,"expiresInMs":5,"ttlMs":5}', /has both/],
    ['{"key":"a","value":12345678901234567891}', /would lose digits/],
    ['{"key":"a","value":732189744448016455.0}', /732189744448016455.0, which would lose digits/],
    ['{"key":"a","value":1,"value":2}', /the field "value" twice/],
    ['{"key":"a","value":[{"n":{"n":1},"m":1,"\\u006e":{"n":2}}]}', /the field "n" twice/],
    ['{"key":"a","value":1,"expiresAt":"2040-01-01T10:00"}', /"expiresAt" "2040-01-01T10:00"/],
    ['{"key":"a","value":1,"expiresAt":"2040-02-30T10:00:00Z"}', /"expiresAt" "2040-02-30/],
    ['{"key":"a","value":1,"expiresAt":2208988800}', /"expiresAt" 2208988800/],
    ['{"key":"a","value":1,"expiresAt":"9999-12-31T00:00:00Z"}', /more than 100 years/],
    ['{"key":"a","value":1e999}', /1e999, which would lose digits/],
    ['{"key":"a","value":{"$bytes":"not base64"}}', /valid base64/],
    ['{"key":"a","value":{"\\u005f_proto__":1}}', /__proto__/],
    [`{"key":"a","value":"${'\\"'.repeat(600_000)}1234567890123456"}`, /up to 1,023 KiB/],
  ];
  for (const path of ['/api/map/check-import', '/api/map/import'])
    for (const [line, message] of mistakes) {
      const { status, json } = await ask(node, path, { map: 'config', lines: [' ', line], firstLine: 41 });
      t.is(status, 400, line.slice(0, 80));
      t.regex(json.message, /^line 42 /);
      t.regex(json.message, message);
    }
  for (const lines of ['{}', [1], Array.from({ length: 1_025 }, () => '')])
    t.like(await ask(node, '/api/map/import', { map: 'config', lines }), { status: 400, json: { option: 'lines' } });
  t.deepEqual(await node.maps.config.entries(), []);
});

test('each route refuses JSON that would lose digits or a field, and an import refuses a date as a time to live', async (t) => {
  const node = await startAlone(t);
  const refused = async (message: RegExp, path: string, body?: unknown) => {
    const { json, status } = await ask(node, path, body);
    t.is(status, 400, `${path} ${JSON.stringify(body)}`);
    t.regex(`${json.message}: ${json.remedy}`, message);
  };
  const importing = (rest: string) => ({ map: 'config', lines: [`{"key":"a","value":${rest}}`] });
  for (const value of [
    '1152921504606846976',
    '0.12345678901234567891',
    '7.32189744448016455e17',
    '1e-400',
    '[1e400]',
    '{"a":1,"a":2}',
  ]) {
    const message = value.startsWith('{') ? /the field "a" twice/ : /would lose digits/;
    for (const path of ['/api/map/set', '/api/map/check-set'])
      await refused(message, path, `{"map":"config","key":"a","value":${value}}`);
    for (const path of ['/api/map/check-import', '/api/map/import']) await refused(message, path, importing(value));
    await refused(message, `/api/query?${new URLSearchParams({ name: 'any', argument: value })}`);
  }
  for (const field of ['expiresInMs', 'ttlMs'])
    for (const path of ['/api/map/check-import', '/api/map/import'])
      await refused(
        /line 1 .* looks like the date .*"expiresAt"/,
        path,
        importing(`1,"${field}":${Date.now() + 60_000}`),
      );
  t.deepEqual(await node.maps.config.entries(), []);
});

test('import: both routes warn of a line that may not mean what it says, and only of such a line', async (t) => {
  const node = await startAlone(t);
  const date = Date.now() + 60_000;
  const expected: [string, string?][] = [
    ['1,"expiresInMs":3155760000000', 'undated'],
    [`1,"expiresInMs":${57 * 365 * 86_400_000}`, 'undated'],
    [`1,"expiresInMs":${date},"expiresAt":"${new Date(2 * date).toISOString()}"`],
    ['[0.10000000000000001, 0.30000000000000004, 1.50000000000000000000, 9.9999999999999992e+22, 5e-324, -0.0e100]'],
    ['[9223372036854775808.0, 100000000000000000000000.0, "0.12345678901234567891"]'],
    ['{"a":{"a":1},"b":["a","a"],"c":"a","b": ["a", "a"]}'],
  ];
  for (const path of ['/api/map/check-import', '/api/map/import'])
    for (const [rest, code] of expected) {
      const { json } = await ask(node, path, { map: 'config', lines: ['', `{"key":"a","value":${rest}}`] });
      t.deepEqual(
        json.warnings?.map((each: LineWarning) => [each.code, each.line, each.count]),
        code === undefined ? [] : [[code, 2, 1]],
        rest,
      );
    }
});

test('import: a key ends at the earlier of its date and its time to live, and an expired line changes nothing', async (t) => {
  const node = await startAlone(t);
  const hourMs = 3_600_000;
  const inHours = (hours: number): string => new Date(Date.now() + hours * hourMs).toISOString();
  await node.maps.config.set('past', 'kept');
  const expiries = {
    past: { expiresAt: inHours(-1) },
    date: { expiresAt: inHours(2), expiresInMs: 9 * hourMs },
    ttl: { expiresAt: inHours(9), expiresInMs: 2 * hourMs },
    number: { expiresAt: Date.now() + 2 * hourMs },
    postgres: { expiresAt: inHours(4).replace('T', ' ').replace('Z', '123+02') },
  };
  const lines = Object.entries(expiries).map(([key, expiry]) => JSON.stringify({ key, value: 1, ...expiry }));
  t.like((await ask(node, '/api/map/import', { map: 'config', lines })).json, { setCount: 4, expiredCount: 1 });
  const { items } = (await ask(node, '/api/map/list?map=config')).json;
  for (const { key, value, expiresInMs } of items)
    if (key === 'past') t.deepEqual([value, expiresInMs], ['kept', undefined]);
    else t.is(Math.round(expiresInMs / hourMs), 2, key);
});

test('requests: a mistake gets its status, a message that names it, and a remedy', async (t) => {
  const node = await startAlone(t);
  const mistakes: [string, unknown, number, RegExp][] = [
    ['/nowhere', undefined, 404, /"\/nowhere"/],
    ['/api/map/set', undefined, 405, /does not take GET/],
    ['/api/map/set', '{', 400, /no JSON object/],
    ['/api/map/set', '[]', 400, /no JSON object/],
    ['/api/map/set', { map: 'config', key: 'k' }, 400, /undefined/],
    ['/api/map/set', { map: 'config', key: 'k', value: 1, ttl: 5 }, 400, /request\.ttl/],
    ['/api/map/get?map=constructor&key=k', undefined, 404, /no map "constructor"/],
    ['/api/map/get?map=transaction&key=k', undefined, 404, /no map/],
    ['/api/locks?limit=1e3', undefined, 400, /limit is "1e3"/],
    ['/api/locks/hold', { name: '' }, 400, /name/],
    ['/api/locks/hold', { name: 'x', waitMs: 'soon' }, 400, /waitMs/],
    ['/api/members/add', {}, 400, /member/],
    ['/api/members/remove', { id: 'a', force: 'yes' }, 400, /force/],
    ['/api/members/remove', { id: 'a' }, 409, /no voter would remain/],
    ['/api/schedules/trigger', { name: 'none' }, 400, /no such schedule/],
    ['/readyz?exclude=started', undefined, 400, /exclude/],
  ];
  for (const [path, body, status, message] of mistakes) {
    const answer = await ask(node, path, body);
    t.is(answer.status, status, answer.text);
    t.regex(answer.json.message, message);
    t.truthy(answer.json.remedy);
  }
});

test('hold: waits in line, and keeps the lock until its release, even if the connection breaks', async (t) => {
  const node = await startAlone(t);
  const first = await node.locks.take('job');
  const held = await stream(node, '/api/locks/hold', { name: 'job', ttlMs: 60_000, label: 'shell' });
  t.is((await held.next()).type, 'waiting');
  const late = await stream(node, '/api/locks/hold', { name: 'job', timeoutMs: 1 });
  const lines = [await late.next(), await late.next()];
  t.true(lines.some((line) => line?.code === 'PAXAKOS_ADMIN_TIMEOUT'));
  await first.release();
  const { hold, token } = await held.next();
  t.teardown(async () => void (await ask(node, '/api/locks/release', { hold })));
  t.true(token > first.token);
  held.close();
  await ask(node, '/api/status');
  const { validMs } = (await ask(node, '/api/locks/renew', { hold })).json;
  t.true(validMs > 0 && validMs < 10_000, "the node's own lease limits the promise");
  t.like(await node.locks.list(), [{ holders: [{ label: 'shell', token }], waiterCount: 0 }]);
  await ask(node, '/api/locks/release', { hold });
  t.deepEqual(await node.locks.list(), []);
});

test('hold: a caller that falls silent loses the lock after ttlMs', async (t) => {
  const node = await startAlone(t);
  const held = await stream(node, '/api/locks/hold', { name: 'job', ttlMs: 100 });
  const { hold } = await held.next();
  await node.locks.take('job');
  t.like(await held.next(), { type: 'error', code: 'PAXAKOS_LEASE_LOST' });
  t.is((await ask(node, '/api/locks/renew', { hold })).status, 409);
});

test('revoke: tells the holder, refuses renewals, and hands the lock over only after the release', async (t) => {
  const node = await startAlone(t);
  const held = await stream(node, '/api/locks/hold', { name: 'job', ttlMs: 60_000 });
  const { hold, token } = await held.next();
  const revoking = ask(node, '/api/locks/revoke', { name: 'job' });
  t.regex((await held.next()).message, /revoked/);
  t.is((await ask(node, '/api/locks/renew', { hold })).status, 409);
  await node.maps.config.set('after', 'a release would be committed by now');
  t.like(await node.locks.list(), [{ holders: [{ token, isRevoked: true }] }]);
  await ask(node, '/api/locks/release', { hold });
  t.like((await revoking).json, { revoked: [{ token }] });
});

test('overview: separates locks from elections and schedules, and bounds each list', async (t) => {
  const node = await startAlone(t);
  const elections = Array.from({ length: 150 }, (_, at) => `election/${at}`);
  await Promise.all(['a', ...elections, 'z'].map((name) => node.locks.take(name)));
  await Promise.all(['api', 'web'].map((group) => node.presence.join(group, 1)));
  let runs = 0;
  void node.schedules.run('nightly', '0 0 29 2 *', () => void runs++);
  t.is((await ask(node, '/api/schedules/trigger', { name: 'nightly' })).status, 200);
  await until('the run', () => runs === 1);
  const overview = await answerWith(node, '/api/overview', ({ schedules }) => schedules);
  t.deepEqual(namesOf(overview.locks.locks), ['a', 'z']);
  t.like(overview, { elections: { hasMore: true }, schedules: { schedules: [{ name: 'nightly' }] } });
  t.is(overview.elections.elections.length, 100);
  t.deepEqual(namesOf((await ask(node, '/api/elections?prefix=9&after=97')).json.elections), ['98', '99']);
  t.like((await ask(node, '/api/presence?after=api')).json, {
    groups: [{ name: 'web', entries: [{ node: 'a', value: 1 }] }],
  });
});

test('backup: founds a new cluster with the same values', async (t) => {
  const node = await startAlone(t);
  await node.maps.config.set('key', 'x'.repeat(300_000));
  const { bytes: snapshot, headers } = await ask(node, '/api/backup');
  t.true(Number(headers['paxakos-round']) > 0);
  const transport = memoryNetwork().transport('z');
  const starting = { as: 'founder', snapshot } as const;
  const restored = await createNode({ id: 'z', members: ['z'], state: coordinated(), transport, starting })
    .with(maps({ config: true }))
    .start();
  t.teardown(() => restored.stop());
  t.is((await restored.maps.config.get('key'))?.value, 'x'.repeat(300_000));
});

test('backup: only two run at once, and one that the node cannot finish does not look complete', async (t) => {
  const node = await startAlone(t, { token });
  await node.maps.config.set('key', 1);
  // The connections take nothing, as those of a stalled reader.
  const url = await serve(t, (request, response) => {
    response.write = () => {
      response.flushHeaders();
      return false;
    };
    node.admin.handler(request, response);
    unblockers.push(() => response.emit('drain'));
  });
  const unblockers: (() => void)[] = [];
  const stalled = await Promise.all([open(url, '/api/backup'), open(url, '/api/backup')]);
  t.is((await ask(url, '/api/backup')).status, 429);
  await node.stop();
  for (const unblock of unblockers) unblock();
  await Promise.all(stalled.map((response) => t.throwsAsync(response.toArray(), { code: 'ECONNRESET' })));
});

test('hold: a full line keeps out neither a backup, a watch, nor the holders and waiters of another lock', async (t) => {
  const node = await startAlone(t);
  const hold = async (name: string) => (await stream(node, '/api/locks/hold', { name, ttlMs: 60_000 })).next();
  await Promise.all(['first', 'second'].map((name) => node.locks.take(name)));
  for (const name of ['first', 'second']) {
    const lines = await Promise.all(Array.from({ length: 256 }, () => hold(name)));
    t.true(lines.every(({ type }) => type === 'waiting'));
    t.like(await hold(name), { code: 'PAXAKOS_ADMIN_BUSY' });
  }
  t.is((await ask(node, '/api/backup')).status, 200);
  t.is((await stream(node, '/api/map/watch?map=config')).status, 200);
  const free = await hold('free');
  t.is(free.type, 'held');
  await ask(node, '/api/locks/release', { hold: free.hold });
});
