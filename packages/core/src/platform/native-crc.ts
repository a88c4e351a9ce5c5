interface Zlib {
  crc32?(this: void, bytes: Uint8Array, previous: number): number;
}

type Runtime = { readonly process?: { getBuiltinModule?(id: 'zlib'): Zlib | undefined } };

let zlib: Zlib | undefined;

/** Returns the CRC-32 of the platform. Browsers have none. */
export function nativeCrc(): Zlib['crc32'] {
  zlib ??= (globalThis as Runtime).process?.getBuiltinModule?.('zlib') ?? {};
  return zlib.crc32;
}
