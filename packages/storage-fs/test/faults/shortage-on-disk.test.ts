// Goal: whichever call of `node:fs` meets a shortage, also for the lock and for the search for the directory, the storage uses the right
// directory, loses nothing, and leaves the directory free (H126). Method: real files, and each call of a whole life fails in turn.
import fs from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { StorageError } from '@paxakos/core/contracts';
import { cases } from '@paxakos/testing';
import test from 'ava';
import { fsStorage } from '../../src/index.ts';
import { bytesOf, openedLog, snapshotOf } from '../model.ts';
import { countOf } from '../short-run.ts';
import { temporaryDirectory } from '../temporary-directory.ts';
import { withFaults } from '../with-faults.ts';

const callbacks = ['open', 'read', 'write', 'writev', 'fdatasync', 'fsync', 'fstat', 'ftruncate'];
const promises = [
  'lstat',
  'stat',
  'statfs',
  'readdir',
  'readFile',
  'readlink',
  'writeFile',
  'mkdir',
  'link',
  'rename',
  'unlink',
];

/** Runs `action` while the call with the index `at` fails. Resolves to the name of that call, or to `undefined` if there were fewer calls. */
async function withFailure(at: number, code: string, action: () => Promise<void>): Promise<string | undefined> {
  let [count, failed] = [0, undefined as string | undefined];
  const replaced = (of: object, names: readonly string[]): object => {
    const replace = (name: string) => {
      const original = Reflect.get(of, name);
      return (...given: unknown[]) => {
        if (count++ !== at) return original(...given);
        failed = `${name} ${String(given[0])}`;
        const error = Object.assign(new Error(code), { code });
        return of === fs ? setImmediate(given.at(-1) as (error: Error) => void, error) : Promise.reject(error);
      };
    };
    return Object.fromEntries(names.map((name) => [name, replace(name)]));
  };
  await withFaults(replaced(fs, callbacks), replaced(fs.promises, promises), action);
  return failed;
}

const append = (storage: ReturnType<typeof fsStorage>) => storage.append([{ parts: [bytesOf(1, 2_500)] }]);

for (const code of cases(['ENOMEM'], ['EMFILE', 'ENFILE']))
  test.serial(`H126 a storage refuses to open, or goes on, if any call of node:fs fails with ${code}`, async (t) => {
    t.timeout(600_000);
    // Taken literally, a `file:` URL is a relative path. A storage that could not look there must not choose it.
    const folder = await temporaryDirectory(t);
    const cwd = process.cwd();
    process.chdir(folder);
    t.teardown(() => process.chdir(cwd));
    const outcomes = new Set<string>();
    for (let at = 0; ; at += 1) {
      const directory = join(folder, 'data');
      const options = { directory: pathToFileURL(directory), segmentBytes: 4_096 };
      const storage = fsStorage(options);
      let [outcome, acknowledged] = ['refused', 0];
      const life = async (): Promise<void> => {
        await storage.open();
        outcome = 'failed';
        const [claim] = fs.readdirSync(directory).filter((name) => /^claim-\d+$/.test(name));
        const { boot } = JSON.parse(fs.readFileSync(join(directory, claim as string), 'utf8'));
        t.is(boot === '', process.platform !== 'linux');
        await storage
          .saveSnapshot(snapshotOf(1, bytesOf(1, 10)))
          .catch((error: StorageError) => t.true(error.isTransient));
        for (; acknowledged < 2; acknowledged += 1) await append(storage);
        outcome = 'went on';
      };
      const failed = await withFailure(at, code, async () => {
        await life().catch((error: Error) => t.like(error, { cause: { code } }, `call ${at}`));
        await storage.close().catch((error: Error) => t.like(error, { code }));
      });
      if (failed === undefined) break;
      outcomes.add(outcome);
      if (outcome === 'failed') t.regex(failed, /^(writev?|fdatasync) /);
      t.deepEqual(
        fs.readdirSync(folder).filter((name) => name !== 'data'),
        [],
        failed,
      );
      const next = fsStorage(options);
      t.true((await countOf((await openedLog(next)).records)) >= acknowledged, failed);
      await next.close();
      fs.rmSync(directory, { recursive: true });
    }
    t.deepEqual([...outcomes].sort(), ['failed', 'refused', 'went on']);
  });
