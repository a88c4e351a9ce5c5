import { closeSync, openSync } from 'node:fs';
import { devNull } from 'node:os';
import type { ClientProblem } from '@paxakos/client';
import { holderOf, isShortage, lackOf, remedyOf, unlessShortage } from '@paxakos/storage-fs/internal';
import { coalesced } from '../coalesced.ts';
import type { StandbyState } from '../hosting/standby-terms.ts';
import { type Notice, noticeIn, noticeNow, starterIn } from './replicas-folder.ts';

/** The process that holds the directory of a member. */
export interface ReplicaHost {
  readonly pid: number;
  readonly hostname: string;
}

/** Returns the system's error if this process cannot open a file now, for a lack of file descriptors or memory. */
function shortageNow(): unknown {
  try {
    closeSync(openSync(devNull, 'r'));
    return undefined;
  } catch (error) {
    return isShortage(error) ? error : undefined;
  }
}

/** Knows which process hosts the member of a directory. If that member does not answer, this class finds the likely reason for the error message. */
export class HostWatch {
  host: ReplicaHost | undefined;
  notice: Notice | undefined;
  /** False while the client knows that it has no connection to the member. */
  isConnected = false;
  /** The error of this process's last takeover attempt. It is kept until a member answers, because each retry looks like an ordinary start. */
  lastError: Error | undefined;
  /** Reads from the directory again which process holds it, and what that process has published. A shortage changes nothing. */
  readonly refresh: () => Promise<void> = coalesced(() => this.#read().catch(() => {}));
  readonly #directory: string;
  /** Returns the role of this process in hosting the member, or `undefined` if the replica has `canHost: false`. */
  readonly #state: () => StandbyState | undefined;
  #starter: number | undefined;
  /** The process of a `paxakos` command that has locked the directory. Such a process is not a host. */
  command: ReplicaHost | undefined;

  constructor(directory: string, state: () => StandbyState | undefined) {
    this.#state = state;
    this.#directory = directory;
  }

  /** True while this process or another one starts the member, or while a `paxakos` command has locked the directory, so that the start must wait. */
  get isStarting(): boolean {
    if (this.command !== undefined) return true;
    const state = this.#state();
    return (state?.name === 'host' && state.isStarting) || (this.host !== undefined && this.host.pid === this.#starter);
  }

  /** Resolves to true if no process has the directory. Reads nothing while the client has a connection. */
  async isVacant(): Promise<boolean> {
    if (!this.isConnected) await this.refresh();
    return !this.isConnected && (this.host ?? this.command) === undefined;
  }

  async #read(): Promise<void> {
    const nothing = unlessShortage(undefined);
    const directory = this.#directory;
    const [holder, notice, starter] = await Promise.all([
      holderOf(directory).catch(nothing),
      noticeIn(directory).catch(nothing),
      starterIn(directory).catch(nothing),
    ]);
    [this.host, this.command] = holder?.isCommand === true ? [undefined, holder] : [holder, undefined];
    [this.notice, this.#starter] = [notice, starter];
  }

  explain(problem: ClientProblem): ClientProblem {
    // During a shortage, the host cannot write its notice, and this process cannot read it.
    const shortage = problem.code === 'noMajority' || problem.code === 'noAnswer' ? shortageNow() : undefined;
    if (shortage !== undefined) {
      const message = `the member in ${this.#directory} completes no call, and this process lacks ${lackOf(shortage)}`;
      return { ...problem, message, remedy: remedyOf(shortage) };
    }
    const notice = this.host === undefined || this.isStarting ? undefined : noticeNow(this.#directory);
    const reported = notice?.pid === this.host?.pid ? notice?.problem : undefined;
    if (reported !== undefined && (problem.code === 'noMajority' || problem.code === 'noAnswer'))
      return {
        ...problem,
        message: `the member in ${this.#directory} reports: ${reported.message}`,
        remedy: reported.remedy,
      };
    if (problem.code === 'noMajority') {
      const remedy = 'check that a majority of the machines runs, and that their members reach each other';
      return { ...problem, message: `the member in ${this.#directory} answers, but completes no call`, remedy };
    }
    return problem.code === 'noAnswer' ? { ...problem, ...this.#explainNoAnswer(problem) } : problem;
  }

  #explainNoAnswer(problem: ClientProblem): Pick<ClientProblem, 'message' | 'remedy'> {
    const { host } = this;
    const state = this.#state();
    const directory = this.#directory;
    if (this.command !== undefined)
      return {
        message: `a paxakos command, process ${this.command.pid}, is changing ${directory}`,
        remedy: 'let it finish, or end it, which loses nothing',
      };
    const error = state !== undefined && 'error' in state ? state.error : this.lastError;
    if (error !== undefined && (host === undefined || (this.isStarting && error === this.lastError)))
      return {
        message: `no process hosts the member in ${directory}, and this one cannot: ${error.message}`,
        remedy: 'remove that cause, or start a process that can host the member',
      };
    if (state?.name === 'heir' && state.doubt !== undefined)
      return { message: 'this process cannot take the member over', remedy: state.doubt };
    const former = this.notice?.problem ? `; its last host reported: ${this.notice.problem.message}` : '';
    if (host === undefined) {
      const remedy = state === undefined ? 'start one without canHost: false' : 'wait until a standby has taken over';
      return { message: `no process hosts the member in ${directory}${former}`, remedy };
    }
    const who = `process ${host.pid} on ${host.hostname}`;
    if (this.isStarting)
      return {
        message: `${who} is starting the member in ${directory}${former}`,
        remedy: 'wait until it has read its log',
      };
    const founders = 'a new cluster works once all its founders have started';
    return {
      message: `${who} holds ${directory}, but its member does not answer (${problem.message})`,
      remedy:
        state?.name === 'host'
          ? founders
          : `if SIGSTOP or a debugger has paused that process, resume or end it. It must use startReplica with the same id and cluster, and ${founders}`,
    };
  }
}
