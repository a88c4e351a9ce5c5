import type { NodeId } from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import type { Acceptor } from './acceptor.ts';
import type { Addresses } from './addresses.ts';
import type { Learner } from './learner.ts';
import type { Peer } from './peers.ts';
import type { SharedState } from './shared-state.ts';
import type { Window } from './window.ts';
import type { WriteQueue } from './write-queue.ts';

/** The protocol's role, which determines its node's status. */
export type ProtocolStatus = 'disoriented' | 'following' | 'lagging' | 'leading' | 'outdated';

type Facts =
  | 'audience'
  | 'clusterId'
  | 'founding'
  | 'hasVoted'
  | 'incarnation'
  | 'isConfirmed'
  | 'isDisplaced'
  | 'isHeldBack'
  | 'isMember'
  | 'leader'
  | 'nodeOf'
  | 'outdated'
  | 'participation'
  | 'self'
  | 'settings'
  | 'stored'
  | 'storedFrom';

type WindowFacts =
  | 'applied'
  | 'concurrency'
  | 'epochOf'
  | 'epochs'
  | 'factOf'
  | 'facts'
  | 'incarnationOf'
  | 'isChanging'
  | 'keepsMajorityWith'
  | 'latest'
  | 'members'
  | 'reach';

/** The state of the protocol, as other modules may read it. Only the protocol itself can change it. */
export interface ProtocolView extends Readonly<Pick<SharedState, Facts>> {
  readonly acceptor: Readonly<Pick<Acceptor, 'accepted' | 'acceptedIn' | 'bytes' | 'greatest' | 'promised'>>;
  readonly addresses: Pick<Addresses, 'resolve'>;
  readonly finished: ReadonlySet<IncarnationId>;
  readonly learner: Readonly<Pick<Learner, 'committed' | 'greatest' | 'hasGap' | 'inMemoryFrom' | 'missing' | 'slice'>>;
  readonly peers: { get(id: NodeId): Readonly<Peer> | undefined; all(): Iterable<Readonly<Peer>> };
  readonly window: Readonly<Pick<Window, WindowFacts>>;
  readonly writes: Readonly<Pick<WriteQueue, 'bytes' | 'durable' | 'hangsAt' | 'isBusy' | 'isSlow'>>;
}
