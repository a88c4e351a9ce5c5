import { hostname } from 'node:os';
import { fakeTime } from '@paxakos/core/internal';
import { realTimers } from '@paxakos/core/plugin-kit';
import type { ProblemLog } from '@paxakos/logging/internal';
import { loadedDigest } from '../../edits/code-digest.ts';
import { type DefinedMember, definedKey } from '../../member/member-definition.ts';
import { equipmentOf } from '../../member/service-parts.ts';
import { ofProcess } from '../../preset/of-process.ts';
import { release } from '../../release.ts';
import type { Abilities } from '../census/abilities.ts';
import { unfitError } from '../census/unfit-error.ts';
import type { Card } from '../folder/census-files.ts';
import { HeirSockets } from '../folder/heir-sockets.ts';
import { OwnCard } from '../folder/own-card.ts';
import { hostOnThread } from '../thread/member-thread.ts';
import { threadVersion } from '../thread/thread-messages.ts';
import { type ThreadTask, threadTask } from '../thread/thread-task.ts';
import { type HostContext, type HostTask, hostMember } from './host-member.ts';
import { StandbyDriver } from './standby-driver.ts';
import type { Stage, StandbyState } from './standby-terms.ts';

/** A replica that lets its process host the member. */
export interface Candidate {
  readonly log: ProblemLog;
  /** True once the replica has begun to stop and hand over its locks. The member keeps running until the hand-over ends. */
  readonly isStopping: boolean;
  onState(state: StandbyState): void;
  onStage(stage: Stage): void;
  /** Resolves to true if no process has the directory. */
  isVacant(): Promise<boolean>;
}

const candidacies = (): Map<string, Candidacy> => ofProcess(`candidacies.${threadVersion}`, () => new Map());

/**
 * Makes this process a possible host of a member. It owns the process's card, its `StandbyDriver` and, through that, the member's thread.
 *
 * Replicas in one process share a candidacy if their options are equal, because a development server starts a new replica after each
 * edit, and each thread takes much memory. A replica calls `join` at its start and `leave` at its stop. The last one to leave stops the
 * member.
 */
export class Candidacy {
  readonly standby: StandbyDriver;
  readonly card: OwnCard;
  readonly #key: string | undefined;
  /** The replicas that share this candidacy. The oldest one counts as the host, and receives the member's log messages. */
  readonly #candidates: Candidate[];

  private constructor(task: HostTask, forThread: ThreadTask | string, key: string | undefined, first: Candidate) {
    this.#key = key;
    this.#candidates = [first];
    const log: HostContext['log'] = (level, message, details) => {
      // Do not log a lost majority while stopping, because the other machines may be stopping too. A stopping member does not log it either.
      if (details.code === 'noMajority' && this.#candidates.every(({ isStopping }) => isStopping)) return;
      (this.#candidates[0] ?? first).log.always(level, message, details);
    };
    const group = key === undefined ? undefined : new HeirSockets(task.directory, key, task.moduleUrl);
    const definition = task.member.member as DefinedMember | undefined;
    const source = definition?.[definedKey].source;
    // Hash the source files now, while they match the loaded code. After a deployment, this process may still host its old code on the main thread.
    // A digest that is computed only then would describe the new files, and the edit guard would miss the edit.
    if (source !== undefined) loadedDigest(source.factory, source.files);
    const equipment = equipmentOf(definition, task.member);
    const begunAt = Date.now();
    let abilities: Abilities | undefined;
    const content = async (): Promise<Card> => {
      // This import is large. Here, it runs while the member's thread starts, instead of delaying that start.
      const { abilitiesOf } = await import('../census/abilities.ts');
      // This calls the application's `create`. If that throws, no card file is written, and the member reports the error when it starts.
      abilities ??= abilitiesOf(definition);
      const role = this.standby.state.name;
      const startingSince = this.standby.stage === 'running' ? undefined : begunAt;
      return { pid: process.pid, hostname: hostname(), release, role, startingSince, equipment, ...abilities };
    };
    const onUnfit = (lack: string): void => this.standby.feed({ type: 'unfit', error: unfitError(lack) });
    this.card = new OwnCard(task.directory, content, onUnfit);
    this.standby = new StandbyDriver({
      clock: realTimers,
      uptimeMs: process.uptime() * 1_000,
      group,
      isVacant: async () => (await this.#candidates[0]?.isVacant()) ?? false,
      load: (context) => host(task, forThread, { ...context, log }),
      onState: (state) => {
        void this.card.refresh();
        // If this candidacy has failed or cannot read the log, do not let later replicas of this process join it, because they may have corrected code.
        if (state.name === 'failed' || state.name === 'unfit') this.#unlist();
        for (const candidate of this.#candidates.slice()) candidate.onState(state);
      },
      onStage: (stage) => {
        for (const candidate of this.#candidates) candidate.onStage(stage);
      },
    });
    this.standby.feed({ type: 'start' });
  }

  static join(task: HostTask, candidate: Candidate): Candidacy {
    const forThread = threadTask(task);
    const key = typeof forThread === 'string' ? undefined : JSON.stringify(forThread);
    const known = key === undefined ? undefined : candidacies().get(key);
    if (known !== undefined) return known.add(candidate);
    const candidacy = new Candidacy(task, forThread, key, candidate);
    if (key !== undefined) candidacies().set(key, candidacy);
    return candidacy;
  }

  add(candidate: Candidate): this {
    this.#candidates.push(candidate);
    candidate.onState(this.standby.state);
    candidate.onStage(this.standby.stage);
    return this;
  }

  isHost(candidate: Candidate): boolean {
    return this.#candidates[0] === candidate && this.standby.state.name === 'host';
  }

  /** Removes a replica from this candidacy. If it was the last one, resolves once the member has stopped and the directory is free. */
  async leave(candidate: Candidate): Promise<void> {
    const at = this.#candidates.indexOf(candidate);
    if (at >= 0) this.#candidates.splice(at, 1);
    if (this.#candidates.length > 0) return;
    this.#unlist();
    const closing = this.card.close();
    try {
      await this.standby.stop();
    } finally {
      await closing;
    }
  }

  #unlist(): void {
    if (this.#key !== undefined && candidacies().get(this.#key) === this) candidacies().delete(this.#key);
  }
}

async function host(task: HostTask, forThread: ThreadTask | string, context: HostContext): Promise<void> {
  const cause =
    typeof forThread === 'string' ? forThread : await hostOnThread(forThread, task.member.maps ?? {}, context);
  if (cause === undefined) return;
  const effect =
    'if this process hosts the member, it does so on the main thread, where a blocked event loop delays all processes';
  if (fakeTime.clock() === undefined) context.log('warn', `${effect}: ${cause}`, { code: 'mainThread' });
  await hostMember(task, context);
}
