import type { Clock, Communicator, CommunicatorTrouble } from '../../contracts/index.ts';
import type { Input, ProtocolView } from '../../protocol/index.ts';
import type { CheckedOptions } from './node-options.ts';

/** What the classes of this folder use of their node. */
export interface NodeParts {
  readonly options: CheckedOptions;
  readonly clock: Clock;
  readonly view: ProtocolView;
  readonly communicator: Communicator;
  readonly feed: (input: Input) => void;
  readonly onTrouble: (trouble: CommunicatorTrouble) => void;
}
