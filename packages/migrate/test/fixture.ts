import { createHash } from 'node:crypto';
import { lstat, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { applyWith, createNode, jsonCodec } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { LeaseTable } from '@paxakos/leaser';
import { fsStorage } from '@paxakos/storage-fs';
import type { ExecutionContext } from 'ava';
import { recoverState } from '../src/recover-state.ts';
import { applicationOf, type Frozen, type Variant } from './application.ts';

interface Fixture {
  readonly variant: Variant;
  readonly acknowledged: readonly string[];
  readonly held: Readonly<Record<string, number>>;
  readonly tokenMax: number;
  /** The files of each directory, compressed, in base64. */
  readonly directories: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** Unpacks a fixture into a folder that is deleted at the end of the test. */
export async function unpack(t: ExecutionContext, name: string) {
  const fixture: Fixture = JSON.parse(
    await readFile(new URL(`../../test/fixtures/${name}.json`, import.meta.url), 'utf8'),
  );
  const folder = await mkdtemp(join(tmpdir(), 'paxakos-'));
  t.teardown(() => rm(folder, { recursive: true }));
  const old = join(folder, 'old');
  for (const [id, files] of Object.entries(fixture.directories)) {
    await mkdir(join(old, id), { recursive: true });
    for (const [file, text] of Object.entries(files))
      await writeFile(join(old, id, file), gunzipSync(Buffer.from(text, 'base64')));
  }
  const application = applicationOf({ applyWith, LeaseTable }, fixture.variant);
  const pathsOf = (ids: readonly string[]) => ids.map((id) => join(old, id));
  const options = { from: pathsOf(Object.keys(fixture.directories)), to: join(folder, 'new'), ...application };
  /** Returns the state that some of the directories contain, without founding a cluster. */
  const recover = async (...ids: string[]) => {
    const recovered = await recoverState(pathsOf(ids), application.state, application.codec);
    const parts = async function* () {
      yield* recovered.parts;
    };
    const frozen =
      application.codec?.decode(recovered.parts[0] as Uint8Array) ?? (await jsonCodec.decodeParts(parts()));
    return { ...recovered, frozen: frozen as Frozen };
  };
  /** Prepares one of today's nodes on a directory, with the state of the old program. The log overrides the option `members`. */
  const network = memoryNetwork();
  const nodeOn = (id: string, directory: string, others: object = {}) =>
    createNode({
      id,
      members: [id],
      ...application,
      transport: network.transport(id),
      storage: fsStorage({ directory }),
      ...others,
    });
  const lostFrom = (trail: readonly string[]) => fixture.acknowledged.filter((line) => !trail.includes(line));
  return { ...fixture, folder, old, options, recover, nodeOn, lostFrom };
}

/** Describes a folder with everything in it: names, times of modification, and contents. */
export async function treeOf(folder: string): Promise<readonly string[]> {
  const describe = async (name: string): Promise<string> => {
    const stats = await lstat(join(folder, name), { bigint: true });
    const bytes = stats.isFile() ? await readFile(join(folder, name)) : '';
    return `${name} ${stats.mtimeNs} ${createHash('sha256').update(bytes).digest('hex')}`;
  };
  return await Promise.all(['.', ...(await readdir(folder, { recursive: true })).sort()].map(describe));
}
