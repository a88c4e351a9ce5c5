import { applyWith, type Codec, createNode, type LogEntry } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { decode, encode } from 'cborg';

// cborg would turn a Map or an instance of a class into a plain object, and a small bigint into a number.
function onlyPlain(value: unknown): null {
  if (Object.getPrototypeOf(value) === Object.prototype) return null;
  throw new TypeError('this codec restores only plain objects, arrays, bytes, strings, numbers and booleans');
}

// cborg sorts the keys of each object, so equal values give equal bytes.
const cborCodec: Codec = {
  encode: (value) => encode(value, { typeEncoders: { Object: onlyPlain, Map: onlyPlain, bigint: onlyPlain } }),
  decode: (bytes) => decode(bytes),
};

type Put = LogEntry<'put', { name: string; image: Uint8Array }, number>;
const gallery = (frozen: [string, Uint8Array][] = []) => {
  const images = new Map(frozen);
  return {
    apply: applyWith<Put>({ put: ({ name, image }) => images.set(name, image).size }),
    freeze: () => [...images],
  };
};

const node = await createNode({
  id: 'a',
  members: ['a'],
  state: { create: gallery, thaw: gallery },
  transport: memoryNetwork().transport('a'),
  codec: cborCodec,
}).start();

const commit = await node.append({ id: crypto.randomUUID(), type: 'put', name: 'logo', image: new Uint8Array(1_000) });
console.log(`images: ${await commit.applied()}`);
await node.stop();
