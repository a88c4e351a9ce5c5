import { InvalidError } from '@paxakos/core/contracts';
import type { AsyncService } from '@paxakos/link';
import type { RecordBatch, Recorded } from '@paxakos/link/internal';

/** Adds `count` records, whose amounts add up to `sum`, to one metric. `label` is empty if the metric has none. */
export type Recorder = (sum: number, label: string, count: number) => void;

/**
 * The maximum number of senders whose last batch number is kept: twice the number of clients that a member can serve. Beyond it, the member forgets
 * the sender that has been silent longest.
 */
const sendersMax = 8_192;
const batchLengthMax = 1_024;

const isAmount = (value: unknown): boolean =>
  typeof value === 'number' && value >= 0 && value <= Number.MAX_SAFE_INTEGER;

const isRecorded = (record: Recorded): boolean =>
  Array.isArray(record) &&
  typeof record[1] === 'string' &&
  isAmount(record[2]) &&
  Number.isSafeInteger(record[3]) &&
  record[3] > 0;

/** Returns the service through which clients and replicas add their measurements to the metrics of their member. They cannot create new metrics. */
export function recordService(recorders: ReadonlyMap<string, Recorder>): AsyncService {
  const lastNumbers = new Map<string, number>();
  return {
    // Every client may send metrics. Otherwise, an application's `authorize` rules that do not mention metrics would refuse them, and the metrics
    // would stay at 0.
    authorize: async (request) => request,
    async answer(request) {
      const { sender, number, records } = (request ?? {}) as RecordBatch;
      const isList = Array.isArray(records) && records.length <= batchLengthMax;
      if (typeof sender !== 'string' || sender.length > 64 || !Number.isSafeInteger(number) || !isList)
        throw new InvalidError('request', request, 'run the same release on clients and members', 'is malformed');
      // A batch may arrive twice, so ignore numbers that this sender has already used.
      if (number <= (lastNumbers.get(sender) ?? 0)) return null;
      lastNumbers.delete(sender);
      lastNumbers.set(sender, number);
      if (lastNumbers.size > sendersMax) lastNumbers.delete(lastNumbers.keys().next().value as string);
      // Ignore an unknown metric. The sender may run another version of a recipe, which has other metrics.
      for (const [metric, label, sum, count] of records.filter(isRecorded)) recorders.get(metric)?.(sum, label, count);
      return null;
    },
  };
}
