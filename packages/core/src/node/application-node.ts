import type {
  AppendFunction,
  EventOfType,
  PaxakosEvent,
  ReadFunction,
  ReadOptions,
  StateReader,
} from '../contracts/index.ts';
import { OpenCalls, openBytesMax, openCallsMax, openReadsMax } from '../internal/index.ts';
import { copyForCaller } from '../values/value-copy.ts';
import { overheadBytes } from './append/append-order.ts';
import type { NodeCore } from './node-core.ts';
import { RunningNode } from './running-node.ts';
import { eventForCaller } from './runtime/event-hub.ts';

/**
 * The appends that may be open beyond those that `tuning.queuedBytesMax` lets wait. They include the appends in flight. The rest reach the
 * queue, whose refusal names the cause, and shows in `health()` and in the metrics.
 */
const furtherAppendsMax = 16_384;

/**
 * The node that the application gets. It hands out copies of the objects of the state. Otherwise, a caller that sorts the array from a read
 * would change the state of one node, and its snapshots. Decorations get the objects themselves, because they look at every entry.
 */
export class ApplicationNode extends RunningNode {
  constructor(core: NodeCore, append: AppendFunction, read: ReadFunction) {
    super(core, append, read);
    const { queuedBytesMax, entryBytesMax } = core.options.tuning;
    const waitingMax = Math.max(openCallsMax, Math.floor(queuedBytesMax / overheadBytes));
    const openCalls = new OpenCalls({
      append: {
        callsMax: waitingMax + furtherAppendsMax,
        bytesMax: queuedBytesMax + openBytesMax,
        callBytesMax: entryBytesMax,
      },
      read: { callsMax: openReadsMax },
    });
    openCalls.limit<RunningNode>('', this, ['append', 'read']);
  }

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
