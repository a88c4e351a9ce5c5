import {
  AbortedError,
  type AnyLogEntry,
  type DecorationHost,
  InvalidError,
  type NodeId,
  type Sender,
} from '@paxakos/core/contracts';
import { abortable, isThenable } from '@paxakos/core/internal';
import { ForbiddenError } from '@paxakos/errors';
import { escapeText, showText } from '@paxakos/settings';
import type {
  AccessMeanings,
  AnswerScreen,
  ClientAccess,
  ClientCaller,
  EntryGuard,
} from '../contracts/client-service.ts';
import { ListingScreen } from './listing-screen.ts';

/** A request of a client, as the `authorize` function sees it. */
export interface ClientRequest extends ClientAccess {
  /** The id of the client. */
  readonly client: NodeId;
  /** True if the bus has checked that the client owns the key or certificate of this id. Otherwise, anyone on the bus can use any id. */
  readonly isProven: boolean;
  /**
   * True for a replica that shares the directory of this member. `isProven` is then true as well, because only users with access to that directory
   * can reach the member's local socket.
   */
  readonly isLocal?: boolean;
}

/**
 * Allows a request by returning `true`. Before it refuses, it can pass a reason to `explain`, which the error of the client shows. `state` is
 * the member's current state, which it must only read.
 */
export type Authorize = (
  request: ClientRequest,
  explain?: (reason: string) => void,
  state?: unknown,
) => boolean | Promise<boolean>;

/** A client, with the function `shown` that removes the items which it must not see from a listing. */
export type ScreenedCaller = ClientCaller & Pick<AnswerScreen, 'shown'>;

/** `authorize` is asked about this many items of a listing at once. */
const itemsAtOnce = 64;
const reasonLengthMax = 500;

/**
 * The entries of locks and maps. A client can append one only if an `EntryGuard` of the locks or the maps has checked it, because the application's
 * code does not check them.
 */
const guardedTypes =
  /^(?:lease\/(?:take|extend|release|end|clear|batch|revoke)|map\/(?:transact|expire|batch|tick)|coordination\/raise)$/;

/** Decides what clients may do. */
export class ClientPolicy {
  readonly #host: DecorationHost;
  readonly #authorize: Authorize | undefined;
  readonly #guards: EntryGuard[] = [];
  readonly #meanings: AccessMeanings[] = [];
  readonly #verbs = { ...baseVerbs };

  constructor(host: DecorationHost, authorize: Authorize | undefined) {
    this.#host = host;
    this.#authorize = authorize;
  }

  addGuard(guard: EntryGuard): void {
    this.#guards.push(guard);
  }

  addMeanings(meanings: AccessMeanings): void {
    this.#meanings.push(meanings);
    Object.assign(this.#verbs, meanings.verbs);
  }

  #meaningOf(access: ClientAccess): ClientAccess {
    try {
      for (const meanings of this.#meanings) {
        const meaning = meanings.meaningOf(access);
        if (meaning !== undefined) return meaning;
      }
      return access;
    } catch (error) {
      this.#host.reportError('accessOf', error);
      throw new ForbiddenError(textOf(access, this.#verbs));
    }
  }

  callerOf(sender: Sender, signal: AbortSignal): ScreenedCaller {
    // Ends the wait for `authorize` when the request is cancelled. If `authorize` never settles, it must not delay the client's
    // later appends for ever.
    return {
      id: sender.id,
      signal,
      isRestricted: this.#authorize !== undefined,
      demand: (accesses) => abortable(this.#demand(sender, accesses), signal),
      shown: (listing, items, accessesOf) => abortable(this.#shown(sender, signal, listing, items, accessesOf), signal),
    };
  }

  /**
   * Returns the entry that the member appends for a client. Throws or rejects if the entry is refused. If no check has to wait,
   * returns the entry without a promise, so that it need not wait in a queue.
   */
  admit(entry: AnyLogEntry, caller: ClientCaller): AnyLogEntry | Promise<AnyLogEntry> {
    const { type } = entry;
    if (typeof type !== 'string') throw new InvalidError('entry.type', type, 'pass a string');
    for (const guard of this.#guards) {
      const admitted = guard(entry, caller);
      if (admitted !== undefined) return isThenable(admitted) ? Promise.resolve(admitted) : admitted;
    }
    if (guardedTypes.test(type))
      throw new InvalidError(
        'entry.type',
        type,
        `switch ${type.startsWith('lease/') ? 'locks' : 'maps'} on for all members`,
      );
    return caller.isRestricted ? caller.demand([{ operation: 'append', name: type, entry }]).then(() => entry) : entry;
  }

  async #demand(sender: Sender, accesses: readonly ClientAccess[]): Promise<void> {
    const check = async (access: ClientAccess): Promise<void> => {
      const { operation, within } = access;
      let reason: string | undefined;
      const explain = (text: string): void => {
        reason = escapeText(`${text}`, reasonLengthMax);
      };
      // A recipe may declare one of its locks or keys to be an item of a listing (`within`). It is then checked like such an item, even if the
      // client asks for it alone.
      const isAllowed =
        within === undefined
          ? await this.#allows(sender, access, explain)
          : (await this.#allows(sender, { operation, name: within }, explain)) &&
            !(await this.#screenOf(sender, within, explain).hides(access));
      if (!isAllowed) throw new ForbiddenError(textOf(access, this.#verbs), reason);
    };
    await Promise.all(accesses.map((access) => this.#meaningOf(access)).map(check));
  }

  async #shown<Item>(
    sender: Sender,
    signal: AbortSignal,
    listing: ClientAccess,
    items: readonly Item[],
    accessesOf: (item: Item) => readonly ClientAccess[],
  ): Promise<readonly Item[]> {
    const screen = this.#screenOf(sender, listing.key ?? listing.name);
    const isShown = async (item: Item): Promise<boolean> => {
      for (const access of accessesOf(item)) if (await screen.hides(access)) return false;
      return true;
    };
    const shown: Item[] = [];
    for (let at = 0; at < items.length; at += itemsAtOnce) {
      if (signal.aborted) throw new AbortedError('none', signal.reason);
      const portion = items.slice(at, at + itemsAtOnce);
      const results = await Promise.all(portion.map(isShown));
      shown.push(...portion.filter((_, index) => results[index]));
    }
    if (screen.hasShownRefused) await this.#demand(sender, [listing]);
    // If a recipe watches keys and some of them are denied, refuses the whole watch instead of hiding those keys. The recipe would wait for ever for
    // a hidden change, but after a refusal it can watch fewer keys.
    if (shown.length < items.length && listing.operation === 'watch' && this.#meaningOf(listing) !== listing)
      throw new ForbiddenError(textOf(listing, this.#verbs), 'some of these keys are denied, so watch the others');
    return shown;
  }

  #screenOf(sender: Sender, within: string, explain?: (reason: string) => void): ListingScreen {
    const allows = (access: ClientAccess): Promise<boolean> => this.#allows(sender, access, explain);
    return new ListingScreen({ meaningOf: (access) => this.#meaningOf(access), allows }, within);
  }

  async #allows(sender: Sender, access: ClientAccess, explain: (reason: string) => void = () => {}): Promise<boolean> {
    const authorize = this.#authorize;
    if (authorize === undefined) return true;
    // Reads the state for `authorize`. If the member has no state, and `authorize` takes the state as its third parameter, the member must not
    // decide. It throws instead, which makes the client try another member.
    const { state } = await this.#host.node
      .read((current) => ({ state: current }), { consistency: 'stale' })
      .catch((error: unknown) => {
        if (authorize.length >= 3) throw error;
        return { state: undefined };
      });
    const request = { client: sender.id, isProven: sender.isProven === true, ...access };
    try {
      return (await authorize(request, explain, state)) === true;
    } catch (error) {
      this.#host.reportError('authorize', error);
      return false;
    }
  }
}

const baseVerbs: Readonly<Partial<Record<ClientAccess['operation'], string>>> = {
  lock: 'take the lock',
  readLock: 'read the holders of the lock',
  listLocks: 'list the locks that begin with',
  revoke: 'revoke the lock',
  append: 'append an entry of type',
  query: 'use the query or the service',
};

function textOf({ operation, name, key, isPrefix }: ClientAccess, verbs: typeof baseVerbs): string {
  const verb = verbs[operation] ?? `use ${operation}${name && ' on'}`;
  if (key === undefined || operation.includes('.'))
    return name === '' && !(operation in baseVerbs) ? verb : `${verb} ${showText(name)}`;
  const keys =
    isPrefix !== true ? `key ${showText(key)}` : key === '' ? 'all keys' : `the keys that begin with ${showText(key)}`;
  return `${operation} ${keys} of map ${showText(name)}`;
}
