// Tests of the options of `createNode`, and of the errors for invalid options.
import test from 'ava';
import { InvalidError, type NodeOptions, type Transport } from '../../src/index.ts';
import { memoryNetwork, volatileStorage } from '../../src/memory/index.ts';
import { createNode, TestCluster } from './test-cluster.ts';
import { TestDisk } from './test-disk.ts';
import { type Ledger, ledgers } from './test-state.ts';

const fitting = (): NodeOptions<Ledger> => ({
  id: 'a',
  members: [{ id: 'a' }],
  state: ledgers(),
  transport: memoryNetwork().transport('a'),
});

const misfits: readonly (readonly [name: string, value: unknown, said: RegExp])[] = [
  ['id', '', /^id is "": pass a string of 1 to 85 characters$/],
  ['id', 7, /^id is 7: pass a string/],
  ['id', 'x'.repeat(86), /^id is "x{80}…": pass a string/],
  ['id', '\ud800', /^id is .*: pass a string/],
  ['id', undefined, /^id is undefined: pass a string/],
  ['state', undefined, /^state is undefined: pass a state factory with the methods create, thaw/],
  ['state', () => ({}), /^state is /],
  ['state', { create() {} }, /^state is an object: .*create, thaw/],
  ['members', undefined, /^members is undefined: pass an array of at least one member/],
  ['members', [], /^members is an array: pass an array of at least one member/],
  ['members', [{ id: 'a' }, { id: 'a' }], /^members has the id "a" twice: list each member once/],
  ['members', [{ id: '' }], /^members\[0\]\.id is "": pass a string of 1 to 85 characters/],
  ['members', [{ id: 'a', address: 5 }], /^members\[0\]\.address is 5: pass a string/],
  ['members', [{ id: 'a', votes: 0 }], /^members\[0\]\.votes is 0: pass false for a learner/],
  ['members', [{ id: 'a', votes: false }], /^members has no voter: at least one member must vote/],
  ['concurrency', 0, /^concurrency is 0: pass an integer from 1 to 65,536/],
  ['concurrency', 65_537, /^concurrency is 65537: pass an integer from 1 to 65,536/],
  ['concurrency', 1.5, /^concurrency is 1.5: pass an integer from 1 to 65,?536/],
  ['cluster', '', /^cluster is "": pass a string of 1 to 255 bytes/],
  ['cluster', 'ü'.repeat(128), /^cluster is /],
  ['transport', undefined, /^transport is undefined: pass either a transport or a communicator$/],
  ['transport', {}, /^transport is an object: pass a transport with the methods open, send, close$/],
  ['communicator', {}, /^communicator is an object: .*open, send, onTrouble, onTransfer, close$/],
  ['storage', { append() {} }, /^storage is an object: .*open, append, saveSnapshot, openSnapshot, read, close$/],
  ['voter', 'yea', /^voter is "yea": .*contemplateCandidate/],
  ['clock', Date.now, /^clock is .*now, after, and optionally wallNow$/],
  ['clock', { now: Date.now, after: () => () => {}, wallNow: 5 }, /^clock is .*wallNow/],
  ['random', 4, /^random is 4: pass a function/],
  ['codec', JSON, /^codec is an object: .*encode, decode, and either both or neither of encodeParts, decodeParts$/],
  ['starting', 'join', /^starting is "join": pass \{ as: 'founder' \}, /],
  ['starting', { as: 'leader' }, /^starting is an object: pass \{ as: 'founder' \}/],
  ['starting', null, /^starting is null/],
  ['address', '', /^address is "": pass a string/],
  ['flags', { heartbeats: 'no' }, /^flags is an object: .*true or false/],
  ['snapshotEveryBytes', 0, /^snapshotEveryBytes is 0: pass a number of bytes above 0/],
  ['snapshotEveryBytes', Number.NaN, /^snapshotEveryBytes is NaN/],
  ['tuning', 5, /^tuning is 5: pass a plain object with any of retransmitMs/],
  ['tuning', { attemptMs: 0 }, /^tuning\.attemptMs is 0: pass a finite number of milliseconds above 0$/],
  ['tuning', { attemptMs: Number.POSITIVE_INFINITY }, /^tuning\.attemptMs is Infinity: pass a finite number/],
  ['tuning', { backoffMsMax: '5' }, /^tuning\.backoffMsMax is "5": pass a finite number/],
  ['tuning', { queuedBytesMax: 0.5 }, /^tuning\.queuedBytesMax is 0\.5: pass an integer from 1 to 2\^53 - 1$/],
  ['tuning', { openBytesMax: Number.POSITIVE_INFINITY }, /^tuning\.openBytesMax is Infinity: pass an integer/],
  ['tuning', { acceptAheadMax: 1.5 }, /^tuning\.acceptAheadMax is 1\.5: pass an integer/],
  ['tuning', { attemptsMs: 5 }, /^tuning\.attemptsMs is 5: this option does not exist; the options are retransmitMs, /],
  ['tuning', { constructor: 5 }, /^tuning\.constructor is 5: this option does not exist/],
  ['stroage', volatileStorage(), /^options\.stroage is an object: this option does not exist; the options are id, /],
];

test('createNode: the error for an invalid option names the option, its value and the remedy', (t) => {
  for (const [name, value, said] of misfits) {
    const options = { ...fitting(), [name]: value } as never;
    const error = t.throws(() => createNode<Ledger>(options), { instanceOf: InvalidError, code: 'PAXAKOS_INVALID' });
    t.regex(error?.message ?? '', said);
  }
});

test('createNode: refuses a transport together with a communicator', (t) => {
  const communicator = { open: async () => {}, send() {}, onTrouble() {}, onTransfer() {}, close: async () => {} };
  t.throws(() => createNode({ ...fitting(), communicator } as never), { message: /a transport or a communicator/ });
});

test('createNode: throws if it is called without options', (t) => {
  t.throws(() => createNode(undefined as never), { code: 'PAXAKOS_INVALID', message: /^options is undefined/ });
});

test('createNode: an option that is undefined gets its default', async (t) => {
  const options = { ...fitting(), storage: undefined, starting: undefined, flags: undefined, tuning: undefined };
  const node = await createNode<Ledger>(options as never).start();
  t.is(node.status, 'following');
  await node.stop();
});

test('append, read and events: refuse unknown options and list the known ones', async (t) => {
  const node = await createNode(fitting()).start();
  const entry = { id: '1', type: 'add', value: 1 } as const;
  const refused = async (options: unknown, message: RegExp): Promise<void> => {
    await t.throwsAsync(node.append(entry, options as never), { instanceOf: InvalidError, message });
  };
  await refused(
    { rety: 1 },
    /^append\.rety is 1: this option does not exist; the options are round, leadership, retry, signal, ordered, session$/,
  );
  await refused({ round: { form: 1 } }, /^append\.round\.form is 1: .*the options are from, to$/);
  await refused({ round: 0 }, /^append\.round is 0: pass a plain object with any of from, to$/);
  await refused(null, /^append is null: pass a plain object with any of round/);
  await t.throwsAsync(
    node.read(() => 1, { consistency: 'stale', round: 1 } as never),
    {
      instanceOf: InvalidError,
      message: /^read\.round is 1: .*the options are consistency, minRound, maxAgeMs, signal$/,
    },
  );
  t.throws(() => node.events({ bufferMax: 1 } as never), {
    instanceOf: InvalidError,
    message: /^events\.bufferMax is 1: .*the options are signal, bufferedMax$/,
  });
  t.is(node.round, 0);
  await node.stop();
});

test('start: rejects if it is called twice', async (t) => {
  const builder = createNode(fitting());
  const node = await builder.start();
  await t.throwsAsync(builder.start(), { code: 'PAXAKOS_INVALID', message: /createNode/ });
  t.is((await (await node.append({ id: '1', type: 'add', value: 1 })).applied()) as unknown, 1);
  await node.stop();
});

test('createNode: refuses a founder that is not in the members option, and by default lets such a node join', async (t) => {
  const options = { ...fitting(), id: 'x', transport: memoryNetwork().transport('x') };
  t.throws(() => createNode({ ...options, starting: { as: 'founder' } }), {
    code: 'PAXAKOS_INVALID',
    message: /^members does not contain "x": add this node, or set starting to \{ as: 'join' \}/,
  });
  const node = await createNode(options).start();
  t.deepEqual(node.participation, { type: 'passive' });
  await node.stop();
});

test('start: does not close a storage that another node has open', async (t) => {
  const cluster = new TestCluster({ ids: ['a'] });
  const storage = volatileStorage();
  await cluster.start('a', { storage });
  const second = createNode({ ...fitting(), storage });
  await t.throwsAsync(second.start(), { code: 'PAXAKOS_STORAGE_LOCKED' });
  await cluster.clock.until(() => cluster.node('a').participation.type === 'active');
  t.is(await cluster.append('a', { id: '1', type: 'add', value: 2 }), 2);
  t.is(cluster.node('a').status, 'leading');
  await cluster.stopAll();
});

test('start: rejects if the bus cannot be opened, and releases the storage', async (t) => {
  const disk = new TestDisk();
  const cause = new Error('no bus');
  let closed = 0;
  const transport: Transport = {
    frameBytesMax: 1_000,
    open: () => Promise.reject(cause),
    send: () => {},
    close: async () => {
      closed += 1;
    },
  };
  const error = await t.throwsAsync(createNode({ ...fitting(), transport, storage: disk.storage() }).start());
  t.is(error, cause);
  t.true(closed > 0);
  await t.notThrowsAsync(disk.storage().open());
});
