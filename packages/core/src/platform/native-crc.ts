interface Zlib {
  crc32?(this: void, bytes: Uint8Array, previous: number): number;
}

type Runtime = { readonly process?: { getBuiltinModule?(id: 'zlib'): Zlib | undefined } };

let zlib: Zlib | undefined;

/** Returns the native CRC-32 function of Node.js; `undefined` in browsers. */
export function nativeCrc(): Zlib['crc32'] {
  zlib ??= (globalThis as Runtime).process?.getBuiltinModule?.('zlib') ?? {};
  return zlib.crc32;
}
