// Goal: nodes of different releases understand each other. Method: golden bytes, made with fixed keys and fixed random numbers.
import test from 'ava';
import { readOptions } from '../src/authenticated-options.ts';
import { decodeHandshake, encodeHandshake } from '../src/handshake.ts';
import { agreedSecret, privateKeyOf } from '../src/key-pair.ts';
import { say, settled, Wire } from './wire.ts';

const counting = (start: number) => (length: number) => Uint8Array.from({ length }, (_, at) => start + at);
const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');

/**
 * Each item consists of the sender, the head of the frame, and the ciphertext with its tag. The last 4 bytes of each session id
 * depend on its other 12 bytes and on the key.
 */
const golden = [
  'a 1276b9f68e101112131415161718191a1bcffe9aea000000000001' +
    'b8de1c2edac3279e546e80c080479cc47b165524f2b1ed28dbcf360a6cb7db1e17bc65341bb0d1',
  'b 1276b9f68eb0b1b2b3b4b5b6b7b8b9babbb2e91eaf000000000001' +
    '354f914a615914b8f4b5aa29e650f0ab11891cc480ec622ded1b553bd699844a8f8ea8540a72c6aa7731821368ecb914eb3205cdf2a6f4',
  'a 1276b9f68e101112131415161718191a1bcffe9aea000000000002' +
    '41a9151722c7cdca0bc10e17cc5e5c52ef059c7ad10a4fa06944276626d090c8723d8022fcf21a',
  'a 1176b9f68e101112131415161718191a1bcffe9aea000000000003' +
    '013e23e8160039594a84a89d645721e7fda7ab4f407c0b11314306d7e526b405',
];

test('the frames exchanged on first contact between two nodes match the golden bytes', async (t) => {
  await using wire = new Wire();
  const a = await wire.open('a', { random: counting(0x10) });
  const b = await wire.open('b', { random: counting(0xb0) });
  say(a, 'paxakos', b);
  await settled();
  t.deepEqual(b.frames, ['paxakos']);
  t.deepEqual(
    wire.sent.map(({ from, bytes }) => `${from} ${hex(bytes)}`),
    golden,
  );
});

test('encodeHandshake: writes flags, challenges and names; decodeHandshake refuses a handshake of the wrong length', (t) => {
  const challenge = counting(1)(16);
  const handshake = { from: { id: 'ä', address: 'tcp://x' }, to: 'b', challenge, response: counting(0x21)(16) };
  const bytes = encodeHandshake(handshake);
  t.is(hex(bytes), `07${hex(challenge)}${hex(counting(0x21)(16))}0002c3a4000162000774${hex(Buffer.from('cp://x'))}`);
  t.like(decodeHandshake(bytes), { from: handshake.from, to: 'b' });
  for (let length = 0; length < bytes.length; length += 1) t.is(decodeHandshake(bytes.subarray(0, length)), undefined);
  t.is(decodeHandshake(Uint8Array.from([...bytes, 0])), undefined);
});

// The keys and the secret of RFC 7748, section 6.1.
const [alice, bob] = [
  {
    privateKey: '77076d0a7318a57d3c16c17251b26645df4c2f87ebc0992ab177fba51db92c2a',
    publicKey: '8520f0098930a754748b7ddcb43ef75a0dbf3a0d26381af4eba4a98eaa9b4e6a',
  },
  {
    privateKey: '5dab087e624a8a4b79e17f8b83800ee66f3bb1292618b6fd1c2f8b27ff88e0eb',
    publicKey: 'de9edb7d7b7dc1b4d35b61c2ece435373f8343c85b78674dadfc7e146f882b4f',
  },
];

test('two nodes with key pairs agree on a key that depends on the cluster and on their ids', (t) => {
  const secret = agreedSecret(privateKeyOf(Buffer.from(alice.privateKey, 'hex')), Buffer.from(bob.publicKey, 'hex'));
  t.is(secret?.toString('hex'), '4a5d9d5ba4ce2de1728e3bf480350f25e07e21c947d19e3376f09b3c1e161742');
  const publicKeys = { a: alice.publicKey, b: bob.publicKey };
  const idAt = ({ privateKey }: typeof alice, self: string, peer: string, cluster: string) =>
    readOptions({ privateKey, publicKeys })(self, cluster).sealingKey(peer)?.id.toString(16);
  t.deepEqual([idAt(alice, 'a', 'b', 'main'), idAt(bob, 'b', 'a', 'main')], ['e83a48ed', 'e83a48ed']);
  t.not(idAt(alice, 'a', 'b', 'other'), idAt(alice, 'a', 'b', 'main'));
  t.not(idAt(alice, 'c', 'b', 'main'), idAt(alice, 'a', 'b', 'main'));
});
