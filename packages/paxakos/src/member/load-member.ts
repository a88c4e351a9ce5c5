import { existsSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { InvalidError } from '@paxakos/core';
import { realTimers, TimeLimit } from '@paxakos/core/plugin-kit';
import { firstLineOf } from './first-line.ts';
import { type DefinedMember, isDefined, type MemberOption } from './member-definition.ts';
import { currentProcessContext, moduleLoads } from './process-context.ts';

/** The timeout for loading a member module, in milliseconds. A module that takes longer is probably deadlocked with the program that imports it. */
export const loadMsMax = 60_000;
const ownModule = 'define the member in a module of its own, which starts nothing and does not import the program';

/** The number of failed imports of each module. Node.js caches a failed import, for example during `npm ci`, so each retry needs a new URL. */
const failures = new Map<string, number>();

/** A definition, and the URL of its module if it has one. */
export interface LoadedMember {
  readonly definition: DefinedMember;
  readonly url: string | undefined;
}

/** Resolves the option `member`. Rejects with an `InvalidError` if the module is missing, throws, or exports no definition. */
export async function loadMember(option: MemberOption<object>): Promise<LoadedMember> {
  if (isDefined(option)) return { definition: option, url: undefined };
  const file = fileOf(option);
  const refusal = (problem: string, remedy: string): InvalidError =>
    new InvalidError('member', file, remedy, `is ${file}, which ${problem}`);
  if (process.argv[1] !== undefined && existing(process.argv[1]) === file) throw refusal('is the program', ownModule);
  const url = pathToFileURL(file).href;
  const load = { context: moduleLoads.get(url)?.context ?? currentProcessContext(), startedAt: Date.now() };
  const failed = failures.get(url) ?? 0;
  const fresh = failed === 0 ? url : `${url}?attempt=${failed}`;
  let limit: TimeLimit | undefined;
  const exported = await new Promise<Readonly<Record<string, unknown>>>((done, fail) => {
    limit = new TimeLimit(realTimers, loadMsMax, () => fail(refusal('has not loaded within 60 s', ownModule)));
    import(/* webpackIgnore: true */ /* @vite-ignore */ fresh).then(done, (cause: unknown) => {
      failures.set(url, failed + 1);
      fail(Object.assign(refusal(`cannot be loaded (${firstLineOf(cause)})`, remedyFor(cause)), { cause }));
    });
  }).finally(() => limit?.cancel());
  moduleLoads.set(url, load);
  // A CommonJS module has its exports in `default`.
  const definition = [exported['member'], Object(exported['default']).member, exported['default']].find(isDefined);
  if (definition !== undefined) return { definition, url };
  throw refusal('exports no member definition', 'write export const member = defineMember({ … }) there');
}

/** Returns the real path, so that a later change of a link such as `current` does not change the module. */
function fileOf(option: unknown): string {
  const text: unknown = Object.prototype.toString.call(option) === '[object URL]' ? String(option) : option;
  if (typeof text !== 'string' || text === '' || /^(?!file:)[a-z][\w+.-]+:/i.test(text)) {
    const remedy = "pass the result of defineMember(), or its file, as in new URL('./bank.js', import.meta.url)";
    throw new InvalidError('member', text, remedy);
  }
  const path = /^file:/i.test(text) ? fileURLToPath(text) : resolve(text);
  // TypeScript programs refer to `bank.ts` as `bank.js`, so try both extensions.
  const file = existing(path) ?? existing(path.replace(/\.([cm]?)js$/, '.$1ts'));
  if (file !== undefined) return file;
  const remedy = 'correct the path. In a bundle, make the module a further entry point';
  throw new InvalidError('member', path, remedy, `is ${path}, which does not exist`);
}

const existing = (path: string): string | undefined => (existsSync(path) ? realpathSync(path) : undefined);

function remedyFor(error: unknown): string {
  const { code } = Object(error) as NodeJS.ErrnoException;
  if (code === 'ERR_UNKNOWN_FILE_EXTENSION') return 'compile it to JavaScript, or run the program with tsx';
  if (code?.startsWith?.('ERR_VM_DYNAMIC_IMPORT')) return 'under Jest, import the definition, and pass it instead';
  return 'correct the module';
}
