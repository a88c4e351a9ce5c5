import { isPaxakosError } from '@paxakos/core/contracts';
import type { ClusterLink } from '@paxakos/link';
import type { Probe } from '@paxakos/link/internal';
import { RecordSender } from '../recipe/record-sender.ts';

/** Records the lock calls of a replica in the metrics of its member. The member cannot count them, because the replica takes the locks. */
export function recordLocks(link: ClusterLink, locks: object): RecordSender {
  const sender = RecordSender.of(link);
  (Reflect.get(locks, Symbol.for('paxakos.probe')) as Probe).addObserver((operation, work) => {
    if (operation.type !== 'take') return work();
    const startedAt = link.clock.now();
    const taken = work();
    taken.then(
      () => sender.add('histogram', 'lock_wait_duration_seconds', link.clock.now() - startedAt),
      (error: unknown) => sender.add('counter', 'lock_failures_total', 1, isPaxakosError(error) ? error.code : 'other'),
    );
    return taken;
  });
  return sender;
}
