import type { Clock, LifeId, NodeId, Sender } from '@paxakos/core/contracts';
import type { TwinStatement } from '../wire/member-message.ts';

/** The maximum number of client ids in the registry. Beyond it, the client whose last `hello` message is the oldest is forgotten. */
const idsMax = 8_192;
/**
 * A new process with a known client id waits, because the former process may still be running. It waits for `activeHoldMs` if the former one was
 * active within `activeMs`, and otherwise for `idleHoldMs`. All three are in milliseconds.
 */
const idleHoldMs = 700;
const activeHoldMs = 2_000;
const activeMs = 5_000;
/**
 * After a new process has appeared with a client's id, the former process counts as still running if it keeps sending for `proofMs` milliseconds, in
 * at least `proofsMin` bursts. Fewer bursts could be delayed messages.
 */
const proofMs = 1_500;
const proofsMin = 3;
/** The shortest interval between two roll calls for one id, in milliseconds. A roll call asks any other process with that id to answer. */
const rollCallMs = 200;

/** The process that had an id before the present one. */
interface FormerProcess {
  readonly life: LifeId;
  readonly serial: number;
  /** The arrival times of its first bursts of messages after the new process appeared. */
  readonly bursts: number[];
  /** True once one of these messages was new, and not a duplicate of an earlier one. */
  hasNews?: true;
  isRunning?: true;
}

interface RegisteredClient {
  /** The newest process with this id: the one that this member has met most recently. */
  life: LifeId;
  /** The greatest id of a request or a check from that process. */
  serial: number;
  heardAt: number;
  heldUntil: number;
  former: FormerProcess | undefined;
  calledAt: number;
}

/**
 * The clients that have contacted a member and have not said goodbye, however long they have been idle.
 *
 * The registry also detects two running processes with one id. If a new process appears under a known id, it is not served for a moment, and a roll
 * call asks the former process to answer. If that process is still running, the new one is refused. Otherwise, the new one takes over the id.
 */
export class ClientRegistry {
  readonly #clock: Clock;
  readonly #clients = new Map<NodeId, RegisteredClient>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get ids(): Iterable<NodeId> {
    return this.#clients.keys();
  }

  get isEmpty(): boolean {
    return this.#clients.size === 0;
  }

  /**
   * Records a message from a client. `serial` is the id of its request or check, and `undefined` for a `hello`. If another process may have the
   * sender's client id, returns the message (`rollCall` or `twin`) to send to that id.
   */
  hear({ id, life }: Sender, serial: number | undefined): TwinStatement | undefined {
    const isHello = serial === undefined;
    const now = this.#clock.now();
    const known = this.#clients.get(id);
    const listed = known ?? {
      life,
      serial: 0,
      heardAt: now,
      heldUntil: now,
      former: undefined,
      calledAt: Number.NEGATIVE_INFINITY,
    };
    if (known === undefined || isHello) this.#moveToEnd(id, listed);
    // If the new process has fallen silent, it has given up, and the former one owns the id again.
    if (life === listed.former?.life && now >= listed.heardAt + activeMs)
      [listed.life, listed.serial, listed.former] = [life, listed.former.serial, undefined];
    const { former } = listed;
    if (life === former?.life) {
      noteFormerMessage(former, serial ?? 0, now);
      listed.heldUntil = now + activeHoldMs;
    } else {
      if (life !== listed.life) {
        listed.former = { life: listed.life, serial: listed.serial, bursts: [] };
        listed.life = life;
        listed.serial = 0;
        listed.heldUntil = now + (now < listed.heardAt + activeMs ? activeHoldMs : idleHoldMs);
        listed.calledAt = Number.NEGATIVE_INFINITY;
      }
      listed.serial = Math.max(listed.serial, serial ?? 0);
      listed.heardAt = now;
    }
    // The former process keeps sending, so the member refuses the new one without waiting for an answer to a roll call. On some buses, only the
    // process that connected or sent last receives messages, so that answer would never come.
    if (listed.former?.isRunning) return { type: 'twin', life: listed.life, rival: listed.former.life, since: 0 };
    if (now >= listed.heldUntil && (known !== undefined || !isHello)) return undefined;
    if (now < listed.calledAt + rollCallMs) return undefined;
    listed.calledAt = now;
    return { type: 'rollCall', life };
  }

  /**
   * Returns true while the member waits to learn whether a former process with this id still runs. Messages to this id must not offer service
   * meanwhile, because the new process may also receive those that are meant for the former one.
   */
  isHeld(id: NodeId): boolean {
    return this.#clock.now() < (this.#clients.get(id)?.heldUntil ?? Number.NEGATIVE_INFINITY);
  }

  remove({ id, life }: Sender): void {
    const listed = this.#clients.get(id);
    if (listed === undefined || (life !== listed.life && life !== listed.former?.life)) return;
    if (life === listed.life) {
      // A duplicate process that was refused says goodbye too. The id then stays registered for the former process, which still runs.
      if (listed.former === undefined || !(listed.former.isRunning ?? this.isHeld(id)))
        return void this.#clients.delete(id);
      listed.life = listed.former.life;
      listed.serial = listed.former.serial;
    }
    listed.former = undefined;
    listed.heldUntil = Number.NEGATIVE_INFINITY;
  }

  #moveToEnd(id: NodeId, listed: RegisteredClient): void {
    this.#clients.delete(id);
    this.#clients.set(id, listed);
    if (this.#clients.size > idsMax) this.#clients.delete(this.#clients.keys().next().value as NodeId);
  }
}

function noteFormerMessage(former: FormerProcess, serial: number, now: number): void {
  const { bursts } = former;
  if (bursts.length < proofsMin && bursts.every((at) => now >= at + rollCallMs)) bursts.push(now);
  if (serial > former.serial) former.hasNews = true;
  if (former.hasNews && bursts.length >= proofsMin && now >= (bursts[0] as number) + proofMs) former.isRunning = true;
}
