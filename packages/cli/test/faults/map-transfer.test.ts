// Goal: maps leave and enter through the command line unchanged, a bad input changes nothing, and deadlines are visible. Method: run the
// program beside replicas and nodes of this process.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { deserialize, serialize } from 'node:v8';
import { cases, dataFolder, isVerifying } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { type ClusterMap, StateMap, startNode, startReplica } from 'paxakos';
import { MapFile } from '../../src/cluster/map-file.ts';
import { DemoRun } from '../demo-run.ts';
import { ran } from '../run-command.ts';
import { GuideShell } from './guide-shell.ts';

const hourMs = 3_600_000;
const token = 'the-admin-token';
const linesOf = (count: number, value: unknown = 1): string =>
  Array.from({ length: count }, (_, at) => `${JSON.stringify({ key: `k${at}`, value })}\n`).join('');
const contentOf = async (map: ClusterMap) => (await map.entries({ prefix: '' })).map(({ key, value }) => [key, value]);
const schemaOf = (validate: (value: unknown) => unknown) => ({ '~standard': { version: 1, validate } }) as never;

/** Starts a node with the maps `from` and `to`. It is cheaper than a replica. */
async function start(t: ExecutionContext, schema = true as const, options: object = {}) {
  const place = { id: 'a', members: ['a'], storage: false, transport: 'memory:', logger: false } as const;
  const cluster = crypto.randomUUID();
  const maps = { from: true, to: schema } as const;
  const node = await startNode({ ...place, cluster, maps, admin: { port: 0, token }, ...options });
  t.teardown(() => node.stop());
  const env = { PAXAKOS_URL: node.admin.url, PAXAKOS_TOKEN: token };
  const cli = (args: string, input = '') => ran(t, ['map', ...args.split(' ')], { env, input });
  return { node, ...node.maps, env, cli, file: join(dataFolder(t), 'keys.jsonl') };
}

test('map export and import: awkward keys and values, and deadlines, come back unchanged', async (t) => {
  const { from, to, cli, file } = await start(t);
  const bytes = Uint8Array.of(0, 255, 10);
  const values = [
    [bytes, { $bytes: 'AP8K' }, { $$bytes: 'AP8K' }, { $bytes: bytes, $map: [] }, [{ deep: new Uint8Array(0) }]],
    [null, '', false, -0, [-0, bytes], 1e21, 2 ** 63, 0.1, '\r\n\u2028\u001b\ud800', { key: 'x', value: 1 }],
    ['"'.repeat(524_000), new Uint8Array(780_000).fill(7)],
  ].flat();
  const keys = ['folder', 'folder/', ' a ', '__proto__', 'a\nb', '\ufeff', 'é'.repeat(1_024), '\uffff'];
  // A page ends at a lone surrogate, and keys follow that are below its replacement character.
  keys.push(...Array.from({ length: 2_100 }, (_, at) => `\ud800${at}`));
  await Promise.all([...values.map((value, at) => from.set(`v${at}`, value)), ...keys.map((key) => from.set(key, 1))]);
  await from.set('brief', 1, { ttlMs: hourMs });
  const count = values.length + keys.length + 1;

  t.deepEqual(JSON.parse((await cli(`export from ${file} --json`)).out), { file, count, isStale: false });
  t.is(statSync(file).mode & 0o777, 0o600);
  const text = readFileSync(file, 'utf8');
  t.regex(
    text,
    /^\{"key":"brief","value":1,"expiresInMs":3\d{6},"expiresAt":"20\S+Z"\}\n\{"key":"folder","value":1\}$/m,
  );
  t.regex(text, /^\{"key":"v0","value":\{"\$bytes":"AP8K"\}\}\n\{"key":"v1","value":\{"\$\$bytes":"AP8K"\}\}$/m);
  t.like(await cli('import to -', text), { code: 0, out: 'imported 2,126 keys: 2,126 new, 0 replaced\n' });
  t.deepEqual(await contentOf(to), await contentOf(from));
  const leftMs = (await to.getExpiry('brief'))?.expiresInMs ?? 0;
  t.true(leftMs > hourMs / 2 && leftMs <= hourMs);
  t.false('expiresInMs' in Object(await to.getExpiry('folder')));
  t.is((await cli('export to --prefix folder/')).out, '{"key":"folder/","value":1}\n');
  if (isVerifying) t.like(await cli(`export from ${file}`), { code: 6 });
});

test('map import: reads what Windows writes, and replaces or keeps the keys that exist', async (t) => {
  const { to, cli, file } = await start(t);
  await Promise.all([to.set('a', 'old', { ttlMs: hourMs }), to.set('other', 'old')]);
  const text = '\ufeff{"key":"a","value":"é","expiresInMs":null}\r\n\r\n \r\n{"value":2,"key":"b","version":9}';
  writeFileSync(file, text, 'utf16le');
  t.like(await cli(`import to ${file} --keep-existing`), { code: 0, out: 'imported 2 keys: 1 new, 1 kept\n' });
  t.deepEqual(Object.fromEntries(await contentOf(to)), { a: 'old', b: 2, other: 'old' });
  t.like(await cli('import to -', text), { code: 0, out: 'imported 2 keys: 0 new, 2 replaced\n' });
  t.deepEqual(Object.fromEntries(await contentOf(to)), { a: 'é', b: 2, other: 'old' });
  t.false('expiresInMs' in Object(await to.getExpiry('a')));
});

test('map import: a key whose deadline has passed since the export does not come back', async (t) => {
  const { from, to, cli } = await start(t);
  const before = Date.now();
  await Promise.all([from.set('link', 1, { ttlMs: hourMs }), from.set('session', 2, { ttlMs: 9 * hourMs })]);
  const exported = (await cli('export from')).out;
  const deadline = Date.parse(JSON.parse(exported.split('\n')[0] ?? '').expiresAt);
  t.true(Math.abs(deadline - hourMs - before) < hourMs / 2);
  const fourHoursOld = exported.replace(/\d{4}-[^"]+/g, (at) => new Date(Date.parse(at) - 4 * hourMs).toISOString());
  const hoursOf = async (key: string): Promise<number> =>
    Math.round(((await to.getExpiry(key))?.expiresInMs ?? 0) / hourMs);

  const out = 'imported 1 key: 1 new, 0 replaced; skipped 1 expired key\n';
  t.deepEqual(await cli('import to -', fourHoursOld), { code: 0, out, err: '' });
  t.deepEqual([await contentOf(to), await hoursOf('session')], [[['session', 2]], 5]);
  const restarted = await cli('import to - --restart-ttl --json', fourHoursOld);
  t.like(JSON.parse(restarted.out), { count: 2, newCount: 1, replacedCount: 1, expiredCount: 0 });
  t.deepEqual([await hoursOf('link'), await hoursOf('session')], [1, 9]);

  const undated = await cli('import to -', linesOf(1_100).replaceAll('}', `,"expiresInMs":${hourMs}}`));
  t.regex(undated.err, /^warning: line 1 has no "expiresAt".*\(1,100 such lines\)\n$/);
  t.is(await hoursOf('k1099'), 1);
});

test('map import: reads UTF-16 with a byte order mark, and names the first line in any other encoding', async (t) => {
  const file = join(dataFolder(t), 'keys.jsonl');
  const [plain, accented] = ['{"key":"a","value":1}\r\n', '{"key":"é","value":"ü"}\n'];
  const [utf8, utf16] = [(text: string) => Buffer.from(text), (text: string) => Buffer.from(text, 'utf16le')];
  const utf32 = (text: string) => Buffer.from(Uint32Array.from(text, (each) => each.charCodeAt(0)).buffer);
  const inputs: [Buffer[], RegExp][] = [
    [[utf16(plain)], /^line 1 is not UTF-8/],
    [[utf16(accented).swap16()], /^line 1 is not UTF-8/],
    [[utf16(`\r\n${plain}`)], /^line 1 is not UTF-8/],
    [[utf8(plain), utf16(accented)], /^line 2 is not UTF-8/],
    [[utf8(plain), utf16(`\ufeff${plain}`)], /^line 2 is not UTF-8/],
    [[utf8(plain.trim()), utf16(plain)], /^line 1 is not UTF-8/],
    [[utf16(`\ufeff${plain}`), Buffer.of(0x7b)], /^the file begins as UTF-16, but is not valid/],
    [[utf32(plain)], /^line 1 is not UTF-8/],
    [[utf32(`\ufeff${plain}`)], /^line 1 is not UTF-8/],
    [[utf8(plain), Buffer.alloc(512)], /^line 2 is not UTF-8/],
  ];
  for (const [parts, message] of inputs) {
    writeFileSync(file, Buffer.concat(parts));
    using input = new MapFile(file);
    await t.throwsAsync(Readable.from(input.batches()).toArray(), { message });
  }
  for (const marked of [utf16(`\ufeff${accented}`), utf16(`\ufeff${accented}`).swap16()]) {
    writeFileSync(file, marked);
    using input = new MapFile(file);
    t.deepEqual(await Readable.from(input.batches()).toArray(), [{ firstLine: 1, lines: [accented.trim()] }]);
  }
});

test('map import: a shell takes the name of the map in the suggested command literally', async (t) => {
  for (const map of ['prices$usd', "it's $(echo run) `echo run`", 'two\nlines']) {
    const { node, env } = await start(t, true, { maps: { [map]: true } });
    await (Reflect.get(node.maps, map) as ClusterMap).setLimits({ keysMax: 1 });
    const { err } = await ran(t, ['map', 'import', map, '-'], { env, input: linesOf(2) });
    const [, words] = /as in: paxakos (.*)/.exec(err) ?? [];
    const printed = execFileSync('bash', ['-c', `printf '%s|' ${words}`], { encoding: 'utf8' });
    t.is(printed, `map|limits|--map|${map}|--keys|2|`);
  }
});

test('map import: refuses lines whose schema would change or drop a part of them, unless --convert asks for that', async (t) => {
  const schema = schemaOf((given) => {
    const { name, price, stock = 0 } = given as { name: string; price?: number; stock?: number };
    return { value: { name, stock, ...(price && { price: price * 100 }) } };
  });
  const { to, cli } = await start(t, schema);
  const [plain, priced] = ['{"key":"a","value":{"name":"tea"}}\n', '{"key":"b","value":{"name":"jam","price":350}}\n'];
  for (const line of [priced, '{"key":"b","value":{"name":"jam","note":"new"}}']) {
    const { code, err } = await cli('import to -', plain + line);
    t.is(code, 2, err);
    t.regex(err, /nothing was imported .*1 value, first in line 2: .*--convert/);
  }
  t.deepEqual(await contentOf(to), []);
  t.like(await cli('import to -', plain), { code: 0 });
  t.like(await cli('import to - --convert', priced), { code: 0 });
  t.deepEqual(Object.fromEntries(await contentOf(to)), {
    a: { name: 'tea', stock: 0 },
    b: { name: 'jam', stock: 0, price: 35_000 },
  });
});

test('map import: notices a schema that converts its input in place', async (t) => {
  const schema = schemaOf((value) => ({ value: Object.assign(value as object, { price: 35_000 }) }));
  const { cli } = await start(t, schema);
  const { code, err } = await cli('import to -', '{"key":"jam","value":{"price":350}}');
  t.is(code, 2, err);
  t.regex(err, /--convert/);
});

test('map import: a mistake after the first request names its line, and changes nothing', async (t) => {
  const schema = schemaOf((value) => (value === 'bad' ? { issues: [{ message: 'no good' }] } : { value: value || 1 }));
  const { node, to, cli, file } = await start(t, schema);
  await to.set('k0', 'old');
  await to.setLimits({ keysMax: 1_101, bytesMax: 100_000 });
  const tooLarge = `{"key":"x","value":"${'x'.repeat(70_000)}"}`;
  const mistakes = [
    ['{"key":"x","value":"bad"}', 2, /nothing was imported from \S+ line 1102 is refused .*no good/],
    ['{"key":"k7","value":2}', 2, /line 1102 repeats the key "k7" of line 8/],
    [`${tooLarge}\n{"key":"y","value":1}`, 6, /line 1102 would exceed .* --map to --keys 1102 --bytes 1MiB$/m],
  ] as const;
  const further = [
    ['{"key":"x","value":"\xe9"}', 2, /line 1102 is not UTF-8/],
    ['{"key":"x","value":1}\n{"key":"y","value":1}', 6, /line 1103 would exceed the limit of 1,101 keys for this map/],
    ['x'.repeat(5_000_000), 2, /line 1102 exceeds 4 MiB/],
    ['{"key":"x","val', 2, /line 1102 .* no complete JSON object/],
  ] as const;
  for (const [line, code, message] of cases(mistakes, further)) {
    writeFileSync(file, `${linesOf(1_100)}\n${line}`, 'latin1');
    const run = await cli(`import to ${file}`);
    t.is(run.code, code, run.err);
    t.regex(run.err, message);
  }
  const tried = await cli('import to - --dry-run --convert', `${linesOf(2)}{"key":"x","value":0}`);
  t.is(tried.out, 'would import 3 keys: 2 new, 1 replaced\n');
  t.regex(tried.err, /warning: the schema of the map changes 1 value, first in line 3/);
  if (isVerifying) {
    await node.maps.setLimits({ keysMax: 65_536 });
    t.regex((await cli('import from -', linesOf(70_000))).err, /line 65536 .* limits --keys 70001$/m);
  }
  t.deepEqual(await contentOf(to), [['k0', 'old']]);
  t.like(await node.maps.getLimits(), { keyCount: 1 });
});

test('map import: the check counts bytes in the form in which the cluster stores them', async (t) => {
  const lineOf = (key: string, length: number): string =>
    `${JSON.stringify({ key, value: { $bytes: Buffer.alloc(length).toBase64() } })}\n`;
  for (const lines of [lineOf('long', 900_000), lineOf('a', 500_000) + lineOf('b', 500_000)]) {
    const { to, cli } = await start(t, true);
    await to.setLimits({ bytesMax: 1_100_000 });
    const { code, err } = await cli('import to -', linesOf(1) + lines);
    t.is(code, 0, err);
    t.is((await to.get('k0'))?.value, 1);
  }
});

test('map import: a schema gets a StateMap as it was exported', async (t) => {
  const schema = schemaOf((value) =>
    value instanceof StateMap && value.get('a') === 1 ? { value } : { issues: [{ message: 'no StateMap' }] },
  );
  const { from, to, cli } = await start(t, schema);
  await from.set('imported', new StateMap([['a', 1]]).freeze());
  const { out: line } = await cli('export from');
  t.like(await cli('import to -', line), { code: 0, err: '' });
  const stored = await to.get('imported');
  t.deepEqual(Array.from(stored?.value as StateMap<number>), [['a', 1]]);
});

for (const cause of cases(['a full map'], ['SIGINT', 'SIGKILL', 'a stopped member']))
  test(`map import: after ${cause}, the earlier lines stay, and a repetition finishes`, async (t) => {
    let interrupt = async (): Promise<unknown> => undefined;
    let afterCheck = interrupt;
    let passes = 0;
    // The schema sees the last line in the check, and again in the second request of the changes.
    const schema = schemaOf(async (value) => {
      if (value === 'last') passes += 1;
      if (value === 'last' && passes <= 2) await (passes === 1 ? afterCheck() : interrupt());
      return { value };
    });
    const { node, to, env, cli } = await start(t, schema);
    const input = `${linesOf(1_024)}{"key":"z","value":"last"}\n`;
    const run = new DemoRun(t, ['map', 'import', 'to', '-'], { env, input });
    interrupt = async () => {
      if (cause === 'a full map') return undefined;
      if (cause === 'a stopped member') void node.stop();
      else run.process.kill(cause);
      return run.ended();
    };
    // The changes of a process keep their order, so the limit must be set before the first key.
    if (cause === 'a full map') afterCheck = () => to.setLimits({ keysMax: 1_024 });
    t.is(await run.ended(), cause.startsWith('SIG') ? cause : 7);
    if (cause !== 'SIGKILL') t.regex(run.err, /stopped at line 1025 of standard input.* Repeat the command/);
    if (cause === 'a stopped member') return;
    t.is((await to.entries({ prefix: 'k' })).length, 1_024);
    await to.setLimits({ keysMax: 2_000 });
    t.like(await cli('import to -', input), { code: 0 });
    t.is((await to.entries()).length, 1_025);
  });

test('map export: with another codec, writes the same lines, and no file if JSON cannot hold a value', async (t) => {
  const { from, cli, file } = await start(t, true, { codec: { encode: serialize, decode: deserialize } });
  await Promise.all([from.set('bytes', Buffer.of(1, 2)), from.set('date', new Date(0))]);
  if (isVerifying) t.is((await cli('export from --prefix b')).out, '{"key":"bytes","value":{"$bytes":"AQI="}}\n');
  const { code, err } = await cli(`export from ${file}`);
  t.is(code, 1);
  t.regex(err, /the key "date" cannot be written as JSON/);
  t.false(existsSync(file));
});

test('map get, list and set: show a deadline, and warn if they remove one', async (t) => {
  const { to, cli } = await start(t);
  await Promise.all([to.set('a', 1, { ttlMs: 240 * hourMs }), to.set('b', 2, { ttlMs: hourMs })]);
  t.like(await cli('set to a 3 --keep-ttl'), { code: 0, err: '' });
  const got = await cli('get to a');
  t.is(got.out, '3\n');
  t.regex(got.err, /^expires in (10 d 0|9 d 23) h\n$/);
  t.regex((await cli('set to b 4')).err, /"b" would have expired in .* now permanent.* --ttl \d{4}s/);
  t.regex((await cli('list to')).out, /^KEY +VERSION +VALUE +EXPIRES\na +3 +3 +in \d+ d \d+ h\nb +4 +4\n$/);
  t.like(await cli('set to a 5 --permanent'), { code: 0, err: '' });
  t.deepEqual(await to.getExpiry('a'), { key: 'a', version: 5 });
});

test('map list --reverse and delete --prefix: cover several pages, and spare other keys', async (t) => {
  const { to, cli } = await start(t);
  const keys = Array.from({ length: 1_100 }, (_, at) => `old/${at}`).sort();
  await Promise.all([...keys, 'old', 'older'].map((key) => to.set(key, 1)));
  const { items } = JSON.parse((await cli('list to --prefix old/ --reverse --json')).out);
  t.deepEqual(
    items.map(({ key }: { key: string }) => key),
    keys.toReversed(),
  );
  t.like(await cli('delete to --prefix old/'), { code: 0, out: 'deleted 1,100 keys\n' });
  for (const mistake of cases(['--prefix='], ['--json', 'old --prefix old', '--prefix old --if 1']))
    t.like(await cli(`delete to ${mistake}`), { code: 2 });
  t.deepEqual(Object.fromEntries(await contentOf(to)), { old: 1, older: 1 });
  if (isVerifying) t.like(await cli('delete to --prefix= --yes'), { code: 0, out: 'deleted 2 keys\n' });
});

test('map delete --prefix: leaves no count from before, in one call', async (t) => {
  const { to, cli } = await start(t);
  await Promise.all(Array.from({ length: 1_100 }, (_, at) => to.set(`old/${1_000 + at}`, 100)));
  const remove = to.delete.bind(to);
  let calls = 0;
  // The increment is queued right behind the first batch.
  Object.assign(to, {
    async delete(...args: Parameters<typeof remove>) {
      calls += 1;
      return (await Promise.all([remove(...args), to.increment('old/2099')]))[0];
    },
  });
  t.deepEqual(await cli('delete to --prefix old/'), { code: 0, out: 'deleted 1,100 keys\n', err: '' });
  t.deepEqual([await contentOf(to), calls], [[], 1]);
});

test('guide: a map moves from one service of replicas to another', async (t) => {
  const shell = GuideShell.empty(t);
  const folder = (await shell.run('pwd')).trim();
  const links = schemaOf((value) => (typeof value === 'string' ? { value } : { issues: [{ message: 'no URL' }] }));
  const mapIn = async (name: string): Promise<ClusterMap> => {
    const replica = await startReplica({ storage: join(folder, name), maps: { links }, logger: false });
    t.teardown(() => replica.stop());
    return replica.maps.links;
  };
  const [from, to] = await Promise.all([mapIn('data'), mapIn('staging-data')]);
  await Promise.all([from.set('docs', '/docs'), from.set('sale', '/sale', { ttlMs: hourMs })]);
  await shell.follow('operate', 'Export and import a map');
  t.deepEqual(await contentOf(to), await contentOf(from));
  t.true(((await to.getExpiry('sale'))?.expiresInMs ?? 0) > hourMs / 2);
  if (!isVerifying) return;
  const refused = await ran(t, ['map', 'import', 'links', '-', '--data', join(folder, 'data')], { input: linesOf(1) });
  t.regex(refused.err, /line 1 is refused .*no URL/);
});
