import { AbortedError, InvalidError, StoppedError } from '@paxakos/core/contracts';
import { OpenCalls } from '@paxakos/core/internal';
import { checkedInteger, randomId } from '@paxakos/core/plugin-kit';
import type { RevokeEntry } from '@paxakos/leaser/internal';
import type { ClusterLink } from '@paxakos/link';
import { outsideTransactions } from '../shared/running-transaction.ts';
import { isReserved } from '../state/entries/reserved-names.ts';
import { LeaseLocks, type LeaseLocksParts } from './lease-locks.ts';
import { checkedSignal, type SignalOptions } from './lock-options.ts';
import type { LockPage } from './lock-page.ts';
import { statusOf, watchStatus } from './lock-reads.ts';
import type { HoldingClaim, ListLocksOptions, LockStatus, Locks, RevokeOptions } from './locks-api.ts';

type AppendRevocation = (entry: RevokeEntry, signal: AbortSignal | undefined) => Promise<unknown>;

const nameLengthMax = 1_024;

/** The built-in recipes limit their own calls, and a flood of the application's calls must not cost them a lock. */
const isOfRecipe = (name: unknown): boolean => typeof name === 'string' && isReserved(name);

/** The locks of a member or a client, with the calls that concern the locks of all processes. */
export class ClusterLocks extends LeaseLocks implements Locks {
  readonly #link: ClusterLink;
  readonly #append: AppendRevocation;

  constructor(parts: LeaseLocksParts, append: AppendRevocation) {
    super(parts);
    this.#link = parts.link;
    this.#append = append;
    new OpenCalls().limit<Locks>('locks', this, ['using', 'take', 'revoke', 'holdersOf', 'list'], isOfRecipe);
    outsideTransactions<Locks>('locks', this, ['using', 'take', 'revoke']);
  }

  async list(options: ListLocksOptions = {}): Promise<readonly LockStatus[]> {
    const signal = checkedSignal('list', options, ['prefix', 'after', 'limit']);
    const { prefix = '', after = '', limit = Number.MAX_SAFE_INTEGER } = options;
    checkText('list.prefix', prefix, 0);
    checkText('list.after', after, 0);
    checkedInteger('list.limit', limit, 1, Number.MAX_SAFE_INTEGER);
    const locks: LockStatus[] = [];
    for (let hasMore = true; hasMore && locks.length < limit;) {
      const request = { prefix, after: locks.at(-1)?.name ?? after, limit: limit - locks.length };
      const { value: page } = await this.#link.query<LockPage>('locks/list', request, { mode: 'linearizable', signal });
      locks.push(...page.locks);
      hasMore = page.hasMore;
    }
    return locks;
  }

  watch(name: string, options: SignalOptions = {}): AsyncIterableIterator<LockStatus> {
    checkText('watch: name', name, 1);
    return watchStatus(this.#link, name, checkedSignal('watch', options));
  }

  async revoke(name: string, options: RevokeOptions = {}): Promise<readonly HoldingClaim[]> {
    checkText('revoke: name', name, 1);
    const signal = checkedSignal('revoke', options, ['token']);
    if (options.token !== undefined) checkedInteger('revoke.token', options.token, 1, Number.MAX_SAFE_INTEGER);
    else if ('token' in options)
      throw new InvalidError(
        'revoke.token',
        undefined,
        'pass the token of one holder, or leave the option out to end every holder',
      );
    const { holders } = (await statusOf(this.#link, { name }, { mode: 'linearizable', signal })).status;
    const chosen = holders.filter(({ token }) => token === (options.token ?? token));
    if (chosen.length === 0) return [];
    const tokenMin = chosen.reduce((min, { token }) => Math.min(min, token), Number.POSITIVE_INFINITY);
    const tokenMax = chosen.reduce((max, { token }) => Math.max(max, token), 0);
    const id = randomId(this.#link.random);
    await this.#append({ id, type: 'lease/revoke', version: 3, name, tokenMin, tokenMax }, signal);
    for await (const status of watchStatus(this.#link, name, signal))
      if (!status.holders.some(({ token }) => token >= tokenMin && token <= tokenMax))
        return chosen.map((holder) => ({ ...holder, isRevoked: true }));
    throw signal?.aborted ? new AbortedError('unknown', signal.reason) : new StoppedError('revoke');
  }
}

function checkText(option: string, text: unknown, lengthMin: number): void {
  if (typeof text !== 'string' || text.length < lengthMin || text.length > nameLengthMax)
    throw new InvalidError(option, text, `pass a string of ${lengthMin} to 1,024 characters`);
}
