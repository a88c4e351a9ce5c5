// Bugs in transactions that share an attempt.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, ...changes) =>
  mutantsOf(`packages/coordination/src/${file}.ts`, changes, ['coordination', 'shared-transactions']);

/** The simulator must find these. */
const simulated = (file, ...changes) => mutantsOf(`packages/coordination/src/${file}.ts`, changes);

export const transactionMutants = [
  ...simulated('state/call-chain', [
    'H110 a follower ignores the conflict of the earlier call',
    "!== 'committed') return false;",
    "!== 'committed') return earlier?.type === 'conflict';",
  ]),
  ...simulated('maps/transactions/shared-view', [
    'H110 a read-only transaction returns a pending change',
    '? first : undefined',
    '? attempt : undefined',
  ]),
  ...of(
    'state/call-chain',
    [
      'H110 a follower commits although the earlier call has not',
      "!== 'committed') return false;",
      "!== 'committed') return true;",
    ],
    ['H110 a follower overlooks a later change of its key', ' && version <= earlier.version', ''],
  ),
  ...of('maps/calls/call-links', [
    'H110 a follower is sent without the call that it follows',
    'index === undefined) return undefined;',
    'index === undefined) continue;',
  ]),
  ...of('maps/calls/change-writer', [
    'H41 a follower is sent although a member is too old',
    'format >= chainVersion ?',
    'format >= stepVersion ?',
  ]),
  ...of(
    'maps/transactions/shared-view',
    [
      'H110 a transaction without changes ends on a pending change',
      'if (!this.#hasSeenPending) return attempt;',
      'if (!this.#mustWait) return attempt;',
    ],
    [
      'H110 the if option overlooks a pending change',
      'this.#hasSeenPending = this.#mustWait = true;',
      'this.#hasSeenPending = true;',
    ],
  ),
  ...of(
    'maps/transactions/shared-attempt',
    ['H110 a refused read fails its neighbours', 'calls.length === 1 || !isOfContent(error)', 'true'],
    ['H110 a follower is refused for what a pending change has caused', '!(follows && isOfContent(error))', 'true'],
    ['H110 transactions share one limit on reads', 'isShared && view.isOverdrawn', 'false'],
  ),
  ...of('maps/transactions/transaction-call', [
    'H110 an abort denies the effect of a transaction in flight',
    '!this.isWriting && ',
    '',
  ]),
  ...of('maps/remote/remote-map-store', [
    'H110 changes are sent again if their outcome is lost',
    "if (!isPaxakosError(error, 'PAXAKOS_INVALID')) throw error;",
    'if (isPaxakosError(error)) throw error;',
  ]),
];
