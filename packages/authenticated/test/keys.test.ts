// Goal: keys are checked and never shown, and all nodes understand each other at every moment of a key rotation.

import { InvalidError } from '@paxakos/core/contracts';
import { memoryNetwork } from '@paxakos/core/memory';
import test from 'ava';
import { type AuthenticatedOptions, authenticated, type KeyMaterial, newKey, newKeyPair } from '../src/index.ts';
import { key, otherKey, say, settled, Wire } from './wire.ts';

const wrap = (options: unknown) => authenticated(memoryNetwork().transport('a'), options as AuthenticatedOptions);

test('newKey: returns 32 bytes in base64, different each time', (t) => {
  const keys = Array.from({ length: 100 }, newKey);
  t.is(new Set(keys).size, 100);
  for (const each of keys) t.is(Buffer.from(each, 'base64').length, 32);
});

test('key: accepts the same 32 bytes as an array, or as base64, base64url or hexadecimal text', async (t) => {
  const bytes = Buffer.from(newKey(), 'base64');
  const texts = ['base64', 'base64url', 'hex'].map((name) => bytes.toString(name as 'hex'));
  const forms: KeyMaterial[] = [bytes, new Uint8Array(bytes), ...texts, bytes.toString('hex').toUpperCase()];
  const network = memoryNetwork();
  const b = authenticated(network.transport('b'), { key: bytes.toString('base64') });
  let count = 0;
  await b.open({ id: 'b' }, () => (count += 1), 'main');
  for (const [at, form] of forms.entries()) {
    const a = authenticated(network.transport(`a${at}`), { key: form });
    await a.open({ id: `a${at}` }, () => {}, 'main');
    a.send([{ id: 'b' }], new Uint8Array(1));
    await settled();
    t.is(count, at + 1, `form ${at}`);
    await a.close();
  }
  await b.close();
});

test('key: is copied, so a later change to the array has no effect', async (t) => {
  const network = memoryNetwork();
  const bytes = Buffer.from(key, 'hex');
  const a = authenticated(network.transport('a'), { key: bytes });
  bytes.fill(7);
  const b = authenticated(network.transport('b'), { key });
  let count = 0;
  await a.open({ id: 'a' }, () => {}, 'main');
  await b.open({ id: 'b' }, () => (count += 1), 'main');
  a.send([{ id: 'b' }], new Uint8Array(1));
  await settled();
  t.is(count, 1);
  await Promise.all([a.close(), b.close()]);
});

const refused: readonly (readonly [options: unknown, says: RegExp])[] = [
  [undefined, /^key is undefined: pass a key from newKey\(\): 32 bytes/],
  [{}, /^key is undefined/],
  [{ key: '' }, /^key has 0 characters/],
  [{ key: 'correct horse battery staple' }, /^key has 28 characters/],
  [{ key: new Uint8Array(16) }, /^key has 16 bytes/],
  [{ key: new Uint8Array(33) }, /^key has 33 bytes/],
  [{ key: `${key}00` }, /^key has 66 characters/],
  [{ key: 5 }, /^key is neither a string nor a Uint8Array/],
  [{ key, keys: [key] }, /^keys cannot be combined with key: pass either key or keys/],
  [{ keys: [] }, /^keys has 0 items: pass 1 to 16 keys/],
  [{ keys: key }, /^keys is not an array: pass 1 to 16 keys/],
  [{ keys: [key, 'short'] }, /^keys\[1\] has 5 characters/],
  [{ keys: [key, otherKey, Buffer.from(key, 'hex')] }, /^keys\[2\] is the same as keys\[0\]/],
  [{ keys: Array.from({ length: 17 }, newKey) }, /^keys has 17 items: pass 1 to 16/],
];

const [pair, other] = [newKeyPair(), newKeyPair()];
const publicKeys = { a: pair.publicKey, b: other.publicKey };
const { privateKey } = pair;

const refusedPairs: readonly (readonly [options: unknown, says: RegExp])[] = [
  [
    { privateKey, publicKeys, key },
    /^key cannot be combined with privateKey: pass either a cluster key \(key or keys\), or privateKey/,
  ],
  [{ publicKeys, keys: [key] }, /^keys cannot be combined with publicKeys: pass either a cluster key/],
  [{ publicKeys }, /^privateKey is undefined: pass a key from newKeyPair\(\): 32 bytes/],
  [{ privateKey: 'short', publicKeys }, /^privateKey has 5 characters: pass a key/],
  [{ privateKey }, /^publicKeys is undefined: pass the public key of every node, by id/],
  [{ privateKey, publicKeys: { b: 'short' } }, /^publicKeys\["b"\] has 5 characters: .* newKeyPair\(\)/],
  [{ privateKey, publicKeys: { b: new Uint8Array(32) } }, /^publicKeys\["b"\] is not a valid key: pass/],
  [{ privateKey, publicKeys: { ...publicKeys, c: other.publicKey } }, /^publicKeys\["c"\] is the same as .*"b/],
];

for (const [at, [options, says]] of [...refused, ...refusedPairs].entries()) {
  test(`authenticated: the error for invalid keys names the option and shows no key (${at + 1})`, (t) => {
    const error = t.throws(() => wrap(options), { instanceOf: InvalidError, code: 'PAXAKOS_INVALID', message: says });
    t.notRegex(error?.message ?? '', /horse|short|0000/);
    t.false(error?.message.includes(privateKey));
  });
}

test("open: rejects if the private key does not match the node's public key, and the error names the node", async (t) => {
  const transport = authenticated(memoryNetwork().transport('b'), { privateKey, publicKeys });
  await t.throwsAsync(
    transport.open({ id: 'b' }, () => {}, 'main'),
    { instanceOf: InvalidError, message: /^publicKeys\["b"\] does not match privateKey: start node "b" with/ },
  );
  await transport.close();
});

/** The keys of a node at each stage of a rotation. */
const stages = { old: [key], added: [key, otherKey], moved: [otherKey, key], dropped: [otherKey] };
const together = [
  ['old', 'old'],
  ['old', 'added'],
  ['added', 'added'],
  ['added', 'moved'],
  ['moved', 'moved'],
  ['moved', 'dropped'],
  ['dropped', 'dropped'],
] as const;

for (const [one, other] of together) {
  test(`key rotation: nodes at the stages "${one}" and "${other}" understand each other`, async (t) => {
    await using wire = new Wire();
    const [a, b] = [await wire.open('a', { keys: stages[one] }), await wire.open('b', { keys: stages[other] })];
    say(a, 'x', b);
    say(b, 'y', a);
    await settled();
    t.deepEqual([a.frames, b.frames], [['y'], ['x']]);
    t.deepEqual(a.transport.rejected, { forged: 0, replayed: 0, foreign: 0, unverified: 0 });
  });
}

test('keys: a node seals frames with its first key, and refuses frames that are sealed with a dropped key', async (t) => {
  await using wire = new Wire();
  const a = await wire.open('a', { keys: stages.dropped });
  const b = await wire.open('b', { keys: stages.added });
  say(b, 'x', a);
  say(a, 'y', b);
  await settled();
  t.deepEqual(a.frames, []);
  t.true(a.transport.rejected.foreign > 0);
});
