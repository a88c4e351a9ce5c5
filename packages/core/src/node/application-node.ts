import type { EventOfType, PaxakosEvent, ReadOptions, StateReader } from '../contracts/index.ts';
import { copyForCaller } from '../values/value-copy.ts';
import { RunningNode } from './running-node.ts';
import { eventForCaller } from './runtime/event-hub.ts';

/**
 * The node that the application gets. It hands out copies of the objects of the state. Otherwise, a caller that sorts the array from a read
 * would change the state of one node, and its snapshots. Decorations get the objects themselves, because they look at every entry.
 */
export class ApplicationNode extends RunningNode {
  override read<Result>(fn: StateReader<never, Result>, options: ReadOptions): Promise<Result> {
    return super.read((state, round, consistency) => copyForCaller(fn(state, round, consistency)), options);
  }

  override on<Type extends PaxakosEvent['type']>(
    type: Type,
    listener: (event: EventOfType<PaxakosEvent, Type>) => void,
  ): () => void {
    return super.on(type, (event) => listener(eventForCaller(event)));
  }
}
