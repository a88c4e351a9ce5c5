import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { reasonOf } from '@paxakos/core/internal';
import { holderOf } from '@paxakos/storage-fs/internal';
import { inspectDirectory } from '@paxakos/storage-fs/internal/inspect';
import { type Codec, loadMember } from 'paxakos';
import { BackupFile } from '../backup/backup-file.ts';
import { sourceNameOf } from '../backup/backup-source.ts';
import { checkSnapshot } from '../backup/check-snapshot.ts';
import { withDrafts } from '../backup/drafts.ts';
import { hasLog, noLog, readLog } from '../backup/inspect.ts';
import { CommandError } from '../command-error.ts';
import { mayBeOld, staleRefusal } from '../stopped/refusals.ts';
import { unreadableEntryIn } from '../stopped/unreadable-entry.ts';
import { type OutputArguments, print } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import { copyDirectory } from './copy-directory.ts';
import { loadSchemas } from './load-schemas.ts';
import { type CheckResult, type Code, type Trial, tryMember } from './trial-member.ts';

export interface CheckArguments extends OutputArguments {
  readonly member?: string;
  readonly schemas?: string;
  readonly data?: string;
  readonly stale?: boolean;
}

/** Tries the code on a copy of a directory or a backup, and fails if a deployment would harm the data or the service. */
export async function check(path: string, given: CheckArguments): Promise<void> {
  const definition = given.member === undefined ? undefined : (await loadMember(given.member)).definition;
  const code = { definition, options: given.schemas === undefined ? undefined : await loadSchemas(given.schemas) };
  const source = sourceNameOf(path);
  const { problems, notes } = await withDrafts([tmpdir()], async ([copy = '']) => {
    const renamed = (text: string): string => text.replaceAll(copy, () => source);
    const result = await (given.data === undefined
      ? checkBackup(path, copy, code)
      : checkDirectory(path, copy, code, given)
    ).catch((error: Error) => Promise.reject(Object.assign(error, { message: renamed(error.message) })));
    return { ...result, problems: result.problems.map(renamed) };
  });
  const name = given.member ?? given.schemas ?? 'this release, without a member module,';
  const isFit = problems.length === 0;
  const lines = [...problems.map((each) => `problem: ${each}`), ...notes.map((each) => `note: ${each}`)];
  print(given, { isFit, problems, notes }, isFit ? [`${name} fits ${source}`, ...lines] : lines);
  if (!isFit) throw new CommandError(`${name} does not fit ${source}`, { isPrinted: true });
}

async function checkDirectory(path: string, copy: string, code: Code, given: CheckArguments): Promise<CheckResult> {
  if (!(await hasLog(path))) throw await noLog(path);
  const content = await withProgress(() => `copying ${path}`, copyDirectory(path, copy));
  const hasOutcomes = existsSync(join(copy, 'outcomes'));
  const snapshot = content.snapshot ?? content.backup;
  const owner = (await readLog(content.records)).owner ?? (snapshot && (await checkSnapshot(snapshot)).image);
  const { node: id = 'a', cluster = 'paxakos' } = owner ?? {};
  const codec = (code.definition?.codec ?? code.options?.codec) as Codec | undefined;
  const unreadable = await unreadableEntryIn((await inspectDirectory(copy)).records, codec);
  if (unreadable !== undefined)
    return { problems: [`the log has ${unreadable}: export the codec of the service from the module`], notes: [] };
  const result = await runTrial({ directory: copy, id, cluster, isStopped: content.isClean }, code, hasOutcomes);
  if (result.hasPeers !== true || (await holderOf(path).catch(() => undefined)) !== undefined) return result;
  // This member is stopped and has peers, so its data may be old. That is fine for checking `--member`, because the module will start on exactly this
  // data. But `--schemas` must also fit the values that the other members have stored since, so it needs `--stale`.
  if (given.schemas !== undefined && given.stale !== true) throw staleRefusal(id);
  return { ...result, notes: [...result.notes, mayBeOld(id)] };
}

async function checkBackup(path: string, copy: string, code: Code): Promise<CheckResult> {
  using file = new BackupFile(path);
  const { node: id, cluster } = (await file.check()).image;
  return await runTrial({ directory: copy, id, cluster, backup: file.chunks(), isStopped: true }, code, false);
}

async function runTrial(trial: Trial, code: Code, hasOutcomes: boolean): Promise<CheckResult> {
  const unfit = (error: unknown): CheckResult => ({ problems: [withCauses(error)], notes: [] });
  const result = await withProgress(() => 'trying the code', tryMember(trial, code)).catch(unfit);
  if (hasOutcomes || code.definition?.state === undefined) return result;
  return { ...result, notes: [...result.notes, 'this data records no outcomes, so a changed rule goes unnoticed'] };
}

function withCauses(error: unknown, causesMax = 3): string {
  const message = reasonOf(error);
  const { cause } = Object(error) as Partial<Error>;
  return cause === undefined || causesMax === 0 ? message : `${message} (${withCauses(cause, causesMax - 1)})`;
}
