/** Decodes what the default codec of the early format has encoded. Today's codec has more special keys, such as `$map`. */
export function decodeEarlyJson(bytes: Uint8Array): unknown {
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
  const value: unknown = JSON.parse(text);
  return text.includes('$bytes') ? restored(value) : value;
}

/** Turns each `{ $bytes }` back into bytes. If a key of the application looks like `$bytes`, it was escaped with an additional `$`. */
function restored(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(restored);
  if ('$bytes' in value) return new Uint8Array(Buffer.from(value.$bytes as string, 'base64'));
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [/^\$\$+bytes$/.test(key) ? key.slice(1) : key, restored(item)]),
  );
}
