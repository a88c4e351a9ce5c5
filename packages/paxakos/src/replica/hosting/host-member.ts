// Stands by for the directory, and runs the member once it has the directory. This works on any thread.
import { pathToFileURL } from 'node:url';
import {
  defineDecoration,
  InvalidError,
  isPaxakosError,
  type PaxakosNode,
  StorageError,
  type Transport,
} from '@paxakos/core';
import { cleanNames, pause, whenAborted } from '@paxakos/core/plugin-kit';
import type { LogDetails, Logger, LogLevel, LogMethod } from '@paxakos/logging';
import { files } from '@paxakos/storage-fs/shared';
import { isAddress } from '../../bus/connect-transport.ts';
import type { DefinedMember } from '../../member/member-definition.ts';
import { withMember } from '../../member/with-member.ts';
import { type Admin, loadOperatorAdmin } from '../../preset/load-admin.ts';
import { realTimers } from '../../preset/real-timers.ts';
import { type AnyOptions, startMember } from '../../preset/start-node.ts';
import { announceStart, publish } from '../folder/meeting-place.ts';
import type { OperatorApi } from '../folder/operator-socket.ts';
import { type Hosted, problemOf, tendFolder } from '../folder/tend-folder.ts';
import { withLocalProof } from '../local-proof.ts';
import { MachineBus } from '../machine-bus.ts';
import type { MemberOptions } from '../replica-options.ts';
import { busNotice, tryPorts } from './try-ports.ts';

export interface HostTask {
  readonly directory: string;
  readonly member: MemberOptions;
  readonly moduleUrl?: string | undefined;
}

/**
 * - `reserve`: other processes stand by, so this one has not loaded the member.
 * - `waiting`: another process has the directory. `starting`, `hosting`: this one has it.
 * - `retrying`: a start has failed for a reason that may pass.
 * - `unfit`: this process cannot host the member, but another one may. `failed`: the member has failed. Both are final.
 */
export type HostState =
  | { readonly type: 'waiting'; readonly refusal: string; readonly reason: StorageError['reason'] }
  | { readonly type: 'reserve' | 'starting' | 'hosting' }
  | { readonly type: 'retrying' | 'unfit' | 'failed'; readonly error: Error };

/** The connection between a host and the replica that it belongs to. */
export interface HostContext {
  /** Ends the wait, or stops the member. */
  readonly signal: AbortSignal;
  /** Aborted once a replica has connected. From then on, the directory must not be empty. */
  readonly connected: AbortSignal;
  report(this: void, state: HostState): void;
  log(this: void, level: LogLevel, message: string, details: LogDetails): void;
}

/** The pause after a failed takeover, in milliseconds. The other processes try meanwhile. */
const retryMs = 1_000;
/** A process fails after this many takeovers in a row that its own settings have spoiled. */
const refusalsMax = 60;

/** Resolves once this process neither has the directory nor waits for it. Rejects only if the stop of the member fails. */
export async function hostMember(given: HostTask, context: HostContext): Promise<void> {
  const { signal, report } = context;
  const definition = given.member.member as DefinedMember | undefined;
  let task = given;
  try {
    if (definition !== undefined) task = { ...given, member: withMember(given.member, definition) };
    await tryPorts(task.directory, task.member, signal);
  } catch (error) {
    return report({ type: 'failed', error: error as Error });
  }
  let hasWaited = false;
  const onWait = ({ message, reason }: StorageError): void => {
    hasWaited = true;
    report({ type: 'waiting', refusal: message, reason });
  };
  let template = task.member.transport;
  let refusals = 0;
  while (!signal.aborted) {
    // A transport opens only once.
    const spare = template === undefined || isAddress(template) ? template : template.unopened?.();
    const started = await start(task, template, context, onWait).catch((error: Error) => ({ error }));
    if (!('error' in started)) return await run(task.directory, started, context);
    const { error } = started;
    if (signal.aborted) return;
    // A reserve may find the directory free at its first attempt, although its application has long been running.
    const isTakeover = hasWaited || context.connected.aborted;
    const mayRetry = isTakeover && mayPass(error) && (spare !== undefined || template === undefined);
    refusals = isRefusal(error) ? refusals + 1 : 0;
    if (!mayRetry || refusals >= refusalsMax)
      return report(template === undefined && isAbout(error, 'transport') ? { type: 'unfit', error } : endWith(error));
    report({ type: 'retrying', error });
    template = spare;
    await pause(realTimers, retryMs, signal);
  }
}

const needsBus = 'the cluster has other members; pass id, members and transport, or canHost: false';

const isAbout = (error: Error, option: string): boolean =>
  isPaxakosError(error, 'PAXAKOS_INVALID') && error.option === option;

const isShortage = (error: unknown): boolean =>
  ['EMFILE', 'ENFILE', 'ENOMEM'].includes(String((error as NodeJS.ErrnoException | undefined)?.code));

/** An outage of the broker, a port that a dying host still has, or a lack of descriptors must not end all processes of the machine. */
const mayPass = (error: Error): boolean =>
  isShortage(error) ||
  isShortage(error.cause) ||
  isPaxakosError(error, 'PAXAKOS_TRANSPORT') ||
  isAbout(error, 'admin.port');

/** A port or a login that stays refused needs another setting. A broker or a name server that is down does not. */
const isRefusal = (error: Error): boolean =>
  isAbout(error, 'admin.port') || (isPaxakosError(error, 'PAXAKOS_TRANSPORT') && error.isRefusal);

/** A member without a bus would found a new cluster there, whose tokens begin again. */
async function refuseEmptied(directory: string): Promise<void> {
  if ((await files.readdir(directory)).some((name) => name.endsWith('.seg'))) return;
  const remedy =
    'stop all processes, and run paxakos restore FILE --data DIRECTORY. Without that, a restart founds an empty cluster';
  throw new StorageError('PAXAKOS_STORAGE_POISONED', `the log in ${directory} was deleted: ${remedy}`);
}

function endWith(error: Error): HostState {
  const isOlder = isPaxakosError(error, 'PAXAKOS_STORAGE_VERSION') || isPaxakosError(error, 'PAXAKOS_OUTDATED');
  // A process with another member module may handle that entry, or thaw that state.
  const isOfModule = isPaxakosError(error, 'PAXAKOS_OUTDATED') || isPaxakosError(error, 'PAXAKOS_SNAPSHOT');
  if (isOfModule)
    error.message += `${error.cause instanceof Error ? ` (${error.cause.message})` : ''}. If other processes have the option member, this one needs their latest module too, or canHost: false`;
  return { type: isOlder || isOfModule ? 'unfit' : 'failed', error };
}

/** Resolves to the error of a member whose log has an entry that its code does not handle. It would serve nobody while it holds the directory. */
async function outdatedError(node: PaxakosNode): Promise<Error | undefined> {
  if (node.status !== 'outdated') return undefined;
  return await node.read(() => undefined, { consistency: 'stale' }).catch((error: Error) => error);
}

/** Tells the admin endpoint that the other programs of this machine may have further maps, and whether other machines can reach it. */
const sharedMember = (hasBus: boolean) =>
  defineDecoration()({ name: 'sharedMember', inert: { hasBus }, install: () => ({ hasBus }) });

function loggerOver(log: HostContext['log']): Logger {
  const method =
    (level: LogLevel): LogMethod =>
    (fields, message) =>
      log(level, message, fields as LogDetails);
  return { error: method('error'), warn: method('warn'), info: method('info'), debug: method('debug') };
}

async function start(
  { directory, member }: HostTask,
  transport: MemberOptions['transport'],
  { log, signal, connected, report }: HostContext,
  onWait: (refusal: StorageError) => void,
): Promise<Hosted> {
  const features = withLocalProof(member.features);
  let bus = new MachineBus(undefined);
  let outerBus: Transport | undefined;
  const wrapBus = (outer: Transport | undefined): Transport => {
    bus = new MachineBus(outer, features !== undefined);
    outerBus = outer;
    return bus;
  };
  const onLock = async (): Promise<void> => {
    if (connected.aborted && transport === undefined) await refuseEmptied(directory);
    report({ type: 'starting' });
    await announceStart(directory).catch(() => {});
  };
  const wait = { signal, onWait, onLock };
  const decorations = [...(member.decorations ?? []), sharedMember(transport !== undefined)];
  const options = {
    ...member,
    ...(features && { features }),
    decorations,
    transport,
    logger: loggerOver(log),
    storage: pathToFileURL(directory),
  } as AnyOptions;
  const sharing = { wait, wrapBus, operatorAdmin: await loadOperatorAdmin() };
  const node: PaxakosNode & { readonly admin?: Admin & OperatorApi } = await startMember(options, sharing);
  try {
    if (node.status === 'failed') throw node.failure;
    if (node.status === 'outdated') throw await outdatedError(node);
    // Such a host would cut its machine off for as long as it runs.
    if (transport === undefined && node.members.all.some(({ id }) => id !== node.id))
      throw new InvalidError('transport', undefined, needsBus, 'is missing');
    const about = { id: node.id, cluster: cleanNames(member).cluster, problem: await problemOf(node) };
    const notice = { ...about, adminUrl: node.admin?.url, pid: process.pid, ...busNotice(member, outerBus) };
    await publish(directory, notice);
    await bus.admit(directory, node.admin ?? {});
    return { node, notice, readmit: (found) => bus.readmit(directory, node.admin ?? {}, found) };
  } catch (error) {
    await node.stop().catch(() => {});
    throw error;
  }
}

async function run(directory: string, hosted: Hosted, { signal, report }: HostContext): Promise<void> {
  const { node } = hosted;
  const tending = new AbortController();
  void tendFolder(directory, hosted, tending.signal);
  report({ type: 'hosting' });
  await new Promise<unknown>((resolve) => {
    if (node.status === 'failed' || node.status === 'outdated' || signal.aborted) resolve(undefined);
    node.on('failure', resolve);
    node.on('outdated', resolve);
    whenAborted(signal, () => resolve(undefined));
  });
  tending.abort();
  const error = node.status === 'failed' ? (node.failure as Error) : await outdatedError(node);
  if (error === undefined) return void (await node.stop());
  // The application may end the process as soon as it learns of the failure.
  await node.stop().catch(() => {});
  report(endWith(error));
}
