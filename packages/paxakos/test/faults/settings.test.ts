// Goal: on every bus, an ordinary spelling of a setting means the same as the clean one, and an ambiguous one gets an error that names its
// cause. Method: node a gets the clean settings. Node b and a client get the typed ones. All three must work in one cluster.

import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { freePort, type NatsServer, natsServer, type RedisServer, redisServer } from '@paxakos/servers';
import { until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { connect, connectTransport, flagsFromEnvironment, startNode } from '../../src/index.ts';

/** The clean settings of node b. The client gets the same ones, and its id is spelled like that of b. */
interface Settings {
  readonly id: string;
  readonly members: readonly ({ readonly id: string; readonly address?: string } | string)[];
  readonly cluster: string;
  readonly transport: string;
}

type Row = readonly [title: string, typed: (clean: Settings) => object];

/** What a shell, a `.env` file or a secret file leaves around a text. */
const padded = (text: string) => `\ufeff \t${text} \r\n`;
const quoted = (text: string) => `"${text}"\r`;

/** Add a row for each setting that can come from an environment variable or a file. A row returns the settings that it changes, and may add clean ones first. */
const ordinary: readonly (readonly [...Row, added?: Row[1]])[] = [
  [
    'an address with white space and CRLF',
    ({ transport }) => ({ transport: padded(transport.replaceAll(',', ' , ')) }),
  ],
  [
    'an address in quotes, with its scheme in capitals',
    ({ transport }) => ({ transport: quoted(transport.replace(/^[^:]+/, (scheme) => scheme.toUpperCase())) }),
  ],
  ['an address as a URL', ({ transport }) => ({ transport: new URL(transport) })],
  [
    'a password with @, # and the line end of its file',
    ({ transport }) => ({ transport: transport.replace(`${escaped}@`, `${password}\n@`) }),
  ],
  [
    'names with white space and CRLF',
    ({ id, cluster }) => ({ id: padded(id), cluster: padded(cluster), members: 'a, b\r\n'.split(',') }),
  ],
  [
    'names in quotes',
    ({ id, cluster }) => ({ id: quoted(id), cluster: quoted(cluster), members: quoted('a,b').split(',') }),
  ],
  [
    'the address of a member in quotes and capitals, with CRLF',
    ({ members: [a, ...others] }) =>
      typeof a === 'object' && a.address !== undefined
        ? { members: [{ id: 'a', address: quoted(a.address.toUpperCase()) }, ...others] }
        : {},
    ({ transport }) => {
      const [, host] = /^(?:zmq\+)?tcp:\/\/a@([^,]+)/.exec(transport) ?? [];
      return host === undefined ? {} : { members: [{ id: 'a', address: `tcp://${host}` }, 'b'] };
    },
  ],
  [
    'parameters in quotes and capitals, with white space',
    ({ transport }) => ({
      transport: transport.replace(/(?<=[?&])(\w+)=([^&]*)/g, (_, name, value) => `${name.toUpperCase()}= "${value}" `),
    }),
  ],
];

/** Each row also has the message of its error, and the buses to which it applies. */
const ambiguous: readonly (readonly [...Row, message: RegExp, buses: RegExp])[] = [
  [
    'an address with an invisible character',
    ({ transport }) => ({ transport: `\u200b${transport}` }),
    /\\u200b/,
    /:\/\//,
  ],
  ['an address with one quote', ({ transport }) => ({ transport: `"${transport}` }), /"\\"[a-z+]+:\/\//, /:\/\//],
  ['an address with a comment', ({ transport }) => ({ transport: `${transport} # main` }), / # main"/, /@/],
  [
    'a list that lacks a member',
    ({ transport }) => ({ transport: transport.replace('a@', 'A@') }),
    /node is "a": ids are case-sensitive, so write "a" for "A"/,
    /a@/,
  ],
  [
    'a password that a .env file has cut at its #',
    ({ transport }) => ({ transport: transport.replace(/:s3cret.*/, ':s3cret') }),
    /# in a password as %23/,
    /s3cret/,
  ],
  ['an id with an invisible character', () => ({ id: 'b\u200b' }), /^id is "\w+\\u200b"/, /:/],
  ['a cluster with one quote', () => ({ cluster: 'main"' }), /^cluster is "main\\""/, /:/],
  ['a misspelt address', () => ({ members: [{ id: 'a', adress: 'tcp://a:1' }, 'b'] }), /adress is misspelt/, /:/],
];

/** Only nodes have these settings. */
const ambiguousForNodes: readonly (readonly [...Row, message: RegExp, buses: RegExp])[] = [
  ['an id in capitals', () => ({ id: 'B' }), /^id is "B", but members lists "b"/, /:/],
  [
    'an address without a scheme',
    () => ({ members: ['a', 'b', { id: 'c', address: '127.0.0.1:1' }] }),
    /^address of "c" is "127.0.0.1:1"/,
    /a@/,
  ],
  ['a storage with one quote', () => ({ storage: `"${join(tmpdir(), 'never-made')}` }), /^directory is "\\"/, /:/],
];

const password = 's3cret@#/';
const escaped = encodeURIComponent(password);
let nats: NatsServer;
let redis: RedisServer;
let clusters = 0;

test.before(async () => {
  nats = await natsServer({ config: `authorization { user: default, password: "${password}" }` });
  redis = await redisServer({ args: ['--requirepass', password] });
});

test.after.always(() => Promise.all([nats, redis].map((server) => server?.[Symbol.asyncDispose]())));

async function list(): Promise<string> {
  const entries: string[] = [];
  for (const id of ['a', 'b', 'client']) entries.push(`${id}@127.0.0.1:${await freePort()}`);
  return entries.join();
}

async function directory(t: ExecutionContext): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), 'ps-'));
  t.teardown(() => rm(path, { recursive: true }));
  return path;
}

const buses: Readonly<Record<string, (t: ExecutionContext) => string | Promise<string>>> = {
  tcp: async () => `tcp://${await list()}`,
  'tcp+unix': async (t) => `tcp+unix://${await directory(t)}`,
  'zmq+tcp': async () => `zmq+tcp://${await list()}`,
  'zmq+ipc': async (t) => `zmq+ipc://${await directory(t)}`,
  nats: () => `nats://default:${escaped}@127.0.0.1:${nats.port}`,
  redis: () => `redis://default:${escaped}@127.0.0.1:${redis.port}`,
  memory: () => 'memory:settings',
};

/** Writes a secret file as an editor on Windows does. */
async function secretFile(t: ExecutionContext, secret: string): Promise<string> {
  const path = join(await directory(t), 'secret');
  await writeFile(path, `\ufeff${secret}\r\n`);
  return path;
}

/** The parameters that each bus has in the test of the ordinary spellings. */
const parameters: Readonly<Record<string, (t: ExecutionContext) => string | Promise<string>>> = {
  tcp: async (t) => `?keyFile=${await secretFile(t, 'key'.repeat(16))}`,
  nats: () => '?prefix=Staging',
  redis: () => '?prefix=Staging&protocol=2',
};

const shared = { maps: { config: true }, logger: false } as const;
const common = { ...shared, storage: false } as const;

function clientOf({ id, transport, members, cluster }: Settings, clusterId?: string) {
  const pinned = clusterId === undefined ? {} : { clusterId: quoted(clusterId.toUpperCase()) };
  return connect({ ...shared, id: id.replace(/b/i, 'client'), transport, members, cluster, ...pinned });
}

for (const [bus, addressOf] of Object.entries(buses)) {
  const cleanOf = async (t: ExecutionContext, query = ''): Promise<Settings> => {
    clusters += 1;
    return {
      id: 'b',
      members: [{ id: 'a' }, { id: 'b' }],
      cluster: `cluster-${clusters}`,
      transport: (await addressOf(t)) + query,
    };
  };

  test(`${bus}: each ordinary spelling gives the same cluster as the clean one`, async (t) => {
    for (const [title, typed, added] of ordinary) {
      const usual = await cleanOf(t, await parameters[bus]?.(t));
      const clean = { ...usual, ...added?.(usual) };
      const settings = { ...clean, ...typed(clean) };
      if (Object.entries(settings).every(([name, value]) => value === clean[name as keyof Settings])) continue;
      await using a = await startNode({ ...common, ...clean, id: 'a' });
      await using _b = await startNode({ ...common, ...settings });
      await until(`the founding with ${title}`, () => a.clusterId !== undefined);
      await using client = await clientOf(settings, a.clusterId);
      await client.maps.config.set('row', title);
      t.is((await a.maps.config.get('row'))?.value, title);
    }
  });

  test(`${bus}: each ambiguous spelling gets an error that names its cause, and no password`, async (t) => {
    const clean = await cleanOf(t);
    await t.notThrowsAsync(async () => (await connectTransport(new URL(clean.transport))).close());
    for (const [title, typed, message, applies] of ambiguous) {
      if (!applies.test(clean.transport)) continue;
      const settings = { ...clean, ...typed(clean) };
      // A client needs only one of its members.
      const starts = [
        () => startNode({ ...common, ...settings }),
        () => clientOf({ ...settings, members: settings.members.slice(0, 1) }),
      ];
      for (const start of starts)
        t.notRegex(
          (await t.throwsAsync(async () => (await start()).stop(), { code: 'PAXAKOS_INVALID', message }, title))
            .message,
          /s3cret/,
        );
    }
    for (const [title, typed, message, applies] of ambiguousForNodes) {
      const start = async () => (await startNode({ ...common, ...clean, ...typed(clean) })).stop();
      if (applies.test(clean.transport)) await t.throwsAsync(start, { code: 'PAXAKOS_INVALID', message }, title);
    }
  });
}

test('each ordinary spelling of storage, clusterId and flags finds the same data, cluster and decorations', async (t) => {
  const parent = await directory(t);
  const storage = join(parent, 'data');
  const options = { ...common, id: 'a', members: ['a'], transport: 'memory:storage' };
  const first = await startNode({ ...options, storage });
  await first.maps.config.set('kept', true);
  await first.stop();
  for (const spell of [padded, quoted]) {
    const flags = flagsFromEnvironment({ PAXAKOS_FLAGS: spell('VERIFY=Off') });
    const clusterId = spell(first.clusterId?.toUpperCase() ?? '');
    for (const path of [spell(storage), spell(pathToFileURL(storage).href), pathToFileURL(storage)]) {
      await using node = await startNode({ ...options, storage: path, clusterId, flags });
      t.is((await node.maps.config.get('kept'))?.value, true);
      await t.throwsAsync(node.verify.confirms(), { code: 'PAXAKOS_DECORATION_DISABLED' });
    }
  }
  t.deepEqual(await readdir(parent), ['data']);
});

// The other buses never call the address of a member. The list has b, but not d.
for (const bus of ['tcp', 'zmq+tcp'])
  test(`${bus}: no change of the members writes a misspelt address, or one without a scheme, into the log`, async (t) => {
    const transport = (await buses[bus]?.(t)) as string;
    await using node = await startNode({ ...common, id: 'a', members: ['a'], transport });
    const { members } = node;
    await members.add('b');
    const refusal = { code: 'PAXAKOS_INVALID', message: /^address of "[bd]" is / };
    for (const address of ['127.0.0.1:1', 'localhost:1', '//localhost:1', '/run/d.sock', 'localhost', '""\r']) {
      await t.throwsAsync(members.add({ id: 'd', address }), refusal, address);
      await t.throwsAsync(members.replace('b', { id: 'd', address }), refusal, address);
      await t.throwsAsync(members.setAddress('b', address), refusal, address);
    }
    const misspelt = { id: 'd', adress: 'tcp://127.0.0.1:1' };
    await t.throwsAsync(members.add(misspelt), { message: /adress is misspelt/ });
    await t.throwsAsync(members.replace('b', misspelt), { message: /adress is misspelt/ });
    await t.throwsAsync(members.add({ id: 'd', address: '127.0.0.1:1' }), { message: /tcp:\/\// });
    t.deepEqual(members.all, [{ id: 'a' }, { id: 'b' }]);
  });

test('tcp: a founded cluster starts although the list lacks a member, and one founder may have no address', async (t) => {
  const [a, b] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  const options = { ...common, members: [{ id: 'a', address: `tcp://${a}` }, { id: 'b' }] };
  const storage = await directory(t);
  {
    await using first = await startNode({ ...options, id: 'a', transport: `tcp://${a}`, storage });
    await using _second = await startNode({ ...options, id: 'b', transport: `tcp://${b}` });
    await first.maps.config.set('founded', true);
  }
  await using again = await startNode({ ...options, id: 'a', transport: `tcp://a@${a}`, storage });
  t.truthy(again.clusterId);
  const silent = startNode({ ...common, id: 'b', members: [{ id: 'a' }, { id: 'b' }], transport: `tcp://${b}` });
  await t.throwsAsync(silent, { code: 'PAXAKOS_INVALID', message: /^address of "a" is undefined: write tcp:/ });
});
