import type { CommunicatorTrouble, MeetMessage, Message, NodeId, NodeInfo, Sender } from '../../contracts/index.ts';
import { cleanSetting, InvalidError, showText } from '../../contracts/index.ts';
import { concurrencyDefault } from '../../protocol/terms/settings.ts';
import { isSameName } from '../runtime/node-names.ts';
import type { NodeParts } from '../runtime/node-parts.ts';

/** The interval between questions, and the longest wait for a node that is on the bus but does not answer, in milliseconds. */
const askMs = 100;
const surveyMsMax = 2_000;
/** The maximum number of nodes to ask, because anyone on a broker can invent ids (H81). */
const askedMax = 64;

/**
 * Keeps a founder from founding a second cluster of its name on one bus (H116). The protocol asks only the nodes in the `members` option. This class
 * asks the others: those that the bus address lists, and the members that a broker finds.
 *
 * The survey begins once the founders agree, so it never concerns a node that joins. Its question is a `meet` without incarnations. A member answers
 * `founded`. A founder that has passed its own survey answers with the same `meet`, marked as bound. A question or an answer from a node that is no
 * fellow founder fails this node.
 */
export class ClusterSurvey {
  readonly #parts: NodeParts;
  readonly #fail: (error: Error) => void;
  readonly #asked = new Set<NodeId>();
  readonly #unanswered = new Map<NodeId, NodeInfo>();
  #findMembers: (() => void) | undefined;
  #phase: 'idle' | 'running' | 'ended' | 'stopped' = 'idle';
  #cancelTimer: (() => void) | undefined;

  constructor(parts: NodeParts, fail: (error: Error) => void) {
    this.#parts = parts;
    this.#fail = fail;
  }

  /** Lets other founders find this node. Call it once the bus is open. */
  start(): void {
    this.#findMembers = this.#parts.options.transport?.watchMembers?.((id) => {
      this.#onFound(id);
      // A failed node keeps its bus open, but another process may take its place.
      return this.#phase !== 'stopped';
    });
  }

  stop(): void {
    this.#phase = 'stopped';
    this.#cancelTimer?.();
  }

  /** Returns true once no other cluster has answered. The first call begins the survey. */
  mayFound(): boolean {
    if (this.#phase !== 'idle') return this.#phase === 'ended';
    const { clock, options } = this.#parts;
    for (const node of options.transport?.addressesOf?.([]) ?? []) this.#add(node);
    this.#phase = this.#asked.size === 0 && this.#findMembers === undefined ? 'ended' : 'running';
    if (this.#phase === 'running') this.#cancelTimer = clock.after(0, () => this.#ask(0));
    return this.#phase === 'ended';
  }

  /** Records a message. Returns true if it needs no further handling. */
  note({ id }: Sender, message: Message): boolean {
    if (this.#parts.view.clusterId !== undefined) return false;
    const isQuestion = message.type === 'meet' && message.founding.incarnations.length === 0;
    if (!isQuestion && (message.type !== 'founded' || this.#isFounder(id))) return false;
    if (this.#phase === 'running') this.#refuse(id);
    else if (this.#phase === 'ended' && message.type === 'meet' && !message.bound)
      this.#parts.communicator.send([{ id }], this.#meet(true));
    return isQuestion;
  }

  /** Returns true if the trouble only says that an asked node does not run, which is no problem. */
  explains({ isRefusal, peer, type }: CommunicatorTrouble): boolean {
    if (peer === undefined || !this.#asked.has(peer) || (type !== 'disconnected' && type !== 'dropped')) return false;
    if (type === 'disconnected') this.#unanswered.delete(peer);
    return isRefusal !== true && !this.#parts.view.audience.some(({ id }) => id === peer);
  }

  /** Counts the time in steps, so that a blocked event loop does not end the survey before the answers are read. */
  #ask(waitedMs: number): void {
    const { clock, communicator, feed, options } = this.#parts;
    if (waitedMs >= (this.#unanswered.size === 0 ? options.tuning.foundingDelayMs : surveyMsMax)) {
      this.#phase = 'ended';
      return feed({ type: 'time' });
    }
    this.#findMembers?.();
    communicator.send([...this.#unanswered.values()], this.#meet(false));
    this.#cancelTimer = clock.after(askMs, () => this.#ask(waitedMs + askMs));
  }

  #onFound(id: NodeId): void {
    if (this.#phase !== 'running') return;
    const { members, id: own } = this.#parts.options;
    // If there are other founders, they tell one of two processes with the same id to stop.
    if (id === own && members.length === 1) this.#refuse(id);
    else this.#add({ id });
  }

  #add(node: NodeInfo): void {
    // A bus address also lists each id as it was typed, with white space.
    const isNew = !this.#asked.has(node.id) && cleanSetting(node.id) === node.id;
    if (!isNew || this.#isFounder(node.id) || this.#asked.size >= askedMax) return;
    this.#asked.add(node.id);
    this.#unanswered.set(node.id, node);
  }

  #isFounder(id: NodeId): boolean {
    return this.#parts.options.members.some((member) => isSameName(member.id, id));
  }

  #meet(bound: boolean): MeetMessage {
    const { options, view } = this.#parts;
    const founding = { members: options.members, concurrency: concurrencyDefault, incarnations: [] };
    return { type: 'meet', incarnation: view.incarnation, founding, bound };
  }

  #refuse(peer: NodeId): void {
    const { cluster, members } = this.#parts.options;
    const ids = members.map(({ id }) => id).join(', ');
    const problem = `is ${ids}, but another node on this bus, ${showText(peer)}, belongs to another cluster named ${showText(cluster)}, or is founding one`;
    const remedy =
      'for one cluster, give each machine its own id, and list them all in members. For a separate one, set the option cluster to another name, and use a new directory';
    this.#fail(new InvalidError('members', undefined, remedy, problem));
  }
}
