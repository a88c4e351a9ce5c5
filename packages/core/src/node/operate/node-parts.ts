import type { Clock, Communicator, CommunicatorTrouble } from '../../contracts/index.ts';
import type { Input, ReplicaView } from '../../protocol/index.ts';
import type { CheckedOptions } from '../base/node-options.ts';

/** What the classes of this folder use of their node. */
export interface NodeParts {
  readonly options: CheckedOptions;
  readonly clock: Clock;
  readonly view: ReplicaView;
  readonly communicator: Communicator;
  readonly feed: (input: Input) => void;
  readonly onTrouble: (trouble: CommunicatorTrouble) => void;
}
