// Only the data of a release is tested for good, so a record loses everything else once a newer release is recorded.
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';

const isData = (name) => /^(data\.tar\.br|data-.+\.mjs|formats\.json)$/.test(name);

export function pruneRecord(folder) {
  for (const name of readdirSync(folder)) if (!isData(name)) rmSync(join(folder, name), { recursive: true });
}
