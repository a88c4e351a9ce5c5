// Goal: settings and values mean what people type, and users' text stays text. Method: call the functions that read and print them.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { millisecondsOf } from '../src/cli/settings.ts';
import { clientsOf } from '../src/cluster/connection.ts';
import { conversionWarning, printValue, valueIn } from '../src/cluster/map-values.ts';
import { UsageError } from '../src/command-error.ts';
import { settingsOf } from '../src/serve/serve-settings.ts';
import { jsonOf, tableOf } from '../src/terminal/output.ts';

const listed = { id: 'a', members: 'a=tcp://10.0.0.1:7000, b', data: 'absent' };

test('serve: a pod derives its id, its peers and its address, also beyond the founders', (t) => {
  t.like(settingsOf({ service: 'peers.shop.svc', replicas: '2', data: 'absent' }, 'my-locks-4.peers'), {
    id: 'my-locks-4',
    address: 'tcp://my-locks-4.peers.shop.svc:7000',
    transport: 'tcp://0.0.0.0:7000',
    members: [0, 1].map((at) => ({ id: `my-locks-${at}`, address: `tcp://my-locks-${at}.peers.shop.svc:7000` })),
  });
});

test('serve: the endpoint has the names of its Service, beside the listed ones', (t) => {
  const { admin } = settingsOf({ service: 'paxakos.shop.svc:7000', allowedHosts: 'a, b c,', data: 'absent' }, 'p-0');
  for (const name of ['a', 'b', 'c', 'paxakos', 'paxakos.shop', 'paxakos.shop.svc', 'paxakos.shop.svc.cluster.local'])
    t.true(admin.allowedHosts?.includes(name), name);
});

test('serve: an option comes before its variable, and a secret may be in a file', (t) => {
  const file = join(dataFolder(t), 'secret');
  writeFileSync(file, 'nats://me:secret@host\n');
  const variables = {
    PAXAKOS_ID: 'b',
    PAXAKOS_ADMIN_PORT: '"81"\r',
    PAXAKOS_TOKEN: 'old',
    PAXAKOS_BUS: '',
    PAXAKOS_BUS_FILE: file,
  };
  Object.assign(process.env, variables);
  const settings = settingsOf({ ...listed, tokenFile: file });
  for (const name of Object.keys(variables)) delete process.env[name];
  t.like(settings, {
    id: 'a',
    transport: 'nats://me:secret@host',
    admin: { port: 81, token: 'nats://me:secret@host' },
  });
});

test('serve: a missing or doubtful setting is refused with its remedy', (t) => {
  for (const [given, message] of [
    [{}, /^--id is missing: set it, or PAXAKOS_ID/],
    [{ id: 'a', members: 'a=tcp://h:1' }, /^--data is missing/],
    [{ ...listed, id: 'b' }, /^--bus is missing/],
    [{ ...listed, members: 'a b c' }, /^--members contains "a b c"/],
    [{ ...listed, service: 'peers' }, /both set/],
    [{ service: 'peers' }, /"laptop" is no name of a pod/],
    [{ ...listed, adminPort: '70000' }, /from 0 to 65535/],
    [{ ...listed, adminHost: '0.0.0.0' }, /set PAXAKOS_TOKEN/],
    [{ ...listed, tokenFile: '/nonexistent' }, /^--token-file cannot be read/],
    [{ ...listed, token: 'a\nb' }, /^the token in --token is unusable/],
  ] as const)
    t.throws(() => settingsOf(given, 'laptop'), { instanceOf: UsageError, message });
});

test('a value is JSON or text, and a time needs its unit', (t) => {
  t.deepEqual(['10', '{"a":[null]}', '"10"', '01234', 'two words', ''].map(valueIn), [
    10,
    { a: [null] },
    '10',
    '01234',
    'two words',
    '',
  ]);
  for (const text of ['{a:1}', '12345678901234567890', '[1e999]']) t.throws(() => valueIn(text), { message: /--text/ });
  t.deepEqual(
    ['250ms', '1.5s', '0'].map((text) => millisecondsOf('--wait', text, 0)),
    [250, 1_500, 0],
  );
  t.throws(() => millisecondsOf('--wait', '1.5'), { message: /with its unit/ });
});

test('tables and JSON contain no character that a terminal obeys', (t) => {
  const text = '\u001b]0;a\u0007\n\u009b2J\u202e\u{e0041}';
  t.regex(jsonOf(text), /^[ -~]+$/);
  t.is(JSON.parse(jsonOf(text)), text);
  t.deepEqual(
    tableOf([
      ['a\n', 'b'],
      ['<i>', 'c'],
    ]),
    ['a\\n  b', '<i>  c'],
  );
});

test('a terminal gets a text with escapes, even with --raw', (t) => {
  const { isTTY } = process.stdout;
  const write = mock.method(process.stdout, 'write', () => true);
  process.stdout.isTTY = true;
  printValue('a\u001b[2J\nb', { raw: true });
  process.stdout.isTTY = isTTY;
  write.mock.restore();
  t.is(write.mock.calls[0]?.arguments[0], 'a\\u001b[2J\\nb\n');
});

test('a time may be zero, have days, or have several parts', (t) => {
  const msOf = (text: string) => millisecondsOf('--ttl', text, 0, Number.MAX_SAFE_INTEGER);
  t.deepEqual(
    ['0s', '0ms', '7d', '1w', '1h30m', '2 min 5 s'].map(msOf),
    [0, 0, 604_800_000, 604_800_000, 5_400_000, 125_000],
  );
  for (const text of ['', '1h30', '1month', '1e3s', '0x', '-1d'])
    t.throws(() => msOf(text), { instanceOf: UsageError });
  t.throws(() => millisecondsOf('--timeout', '0s'), { message: /from 1ms/ });
});

test('a time with two readings is refused with a message that names both', (t) => {
  for (const plain of ['6m', '6MIN', '500MS', '1H30M', '6M30S', '1.5h', '1.25h', '0.250s', '0'])
    t.notThrows(() => millisecondsOf('--ttl', plain, 0), plain);
  for (const [text, message] of [
    ['6M', '--wait is "6M", which has two readings: write 6m for 6 minutes, or 180d for 6 months'],
    ['1M15d', /1m15d for 1 minute, or 30d15d for 1 month$/],
    ['1.500s', /1.5s for 1.5 s, or 1500s for 1500 s$/],
    ['1.30h', /78m for 78 minutes, or 1h30m for 1 hour and 30 minutes$/],
    ['30', /30s for 30 seconds, or 30ms for 30 milliseconds$/],
    ['1:30', /1h30m for 1 hour and 30 minutes, or 1m30s for 1 minute and 30 seconds$/],
    ['1,500ms', /1.5ms for 1.5 ms, or 1500ms for 1500 ms$/],
    ['P6M', /6m for 6 minutes, or 180d for 6 months$/],
  ] as const)
    t.throws(() => millisecondsOf('--wait', text), { instanceOf: UsageError, message });
});

test('a value is refused if it would not come back, and gets a warning if it may be meant as JSON', (t) => {
  for (const text of ['1.10', '1.0', '12e3', '-0', '1e-999', '{"a":[0.12345678901234567890]}', '{"a":1,"a":2}'])
    t.throws(() => valueIn(text), { instanceOf: UsageError, message: /--text/ }, text);
  // Inside JSON, a number is meant as a number, so only its value counts. Python writes 20.0.
  t.deepEqual(valueIn('{"price":1.10,"limit":20.0}'), { price: 1.1, limit: 20 });
  const warningOf = (text: string) => conversionWarning(text, valueIn(text)) ?? '';
  for (const [texts, pattern] of [
    [['', ' \n'], /is empty/],
    [['"open', `'{"a":1}'`, '"a":1}', '// note\n[1]', 'True', '1,5', '.5'], /not valid JSON/],
    [['1.1', '1.10.0', '"1.10"', '{ "a\\"1.0": [true, -2] }', "it's on", '.', JSON.stringify('\n'.repeat(1e6))], /^$/],
  ] as const)
    for (const text of texts) t.regex(warningOf(text), pattern, text.slice(0, 40));
});

test('without a URL, a command asks the member that serve starts with the same variables', (t) => {
  for (const [variables, url] of [
    [{ PAXAKOS_ADMIN_PORT: '81', PAXAKOS_ADMIN_HOST: '0.0.0.0' }, 'http://127.0.0.1:81'],
    [{ PAXAKOS_ADMIN_HOST: '::1' }, 'http://[::1]:7401'],
    [{ PAXAKOS_ADMIN_PORT: 'tcp://10.0.0.1:80', PAXAKOS_ADMIN_HOST: '::' }, 'http://127.0.0.1:7401'],
    [{ PAXAKOS_ADMIN_PORT: '81', PAXAKOS_URL: 'http://b:82' }, 'http://b:82'],
  ] as const) {
    Object.assign(process.env, variables);
    const [client] = clientsOf({});
    for (const name of Object.keys(variables)) delete process.env[name];
    t.is(client.url, url);
  }
});
