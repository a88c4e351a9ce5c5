// A process of the lock test: a node, and workers that compete for one lease. It exchanges requests and reports with its parent
// over the IPC channel.
import { setTimeout as sleep } from 'node:timers/promises';
import { type Locks, startNode } from 'paxakos';
import { type LockReport, type LockRequest, lockMembers } from './lock-process.ts';

const [id = '', data = '', bus = '', workers = ''] = process.argv.slice(2);
let suspendsNext = false;

const report = (message: LockReport): void => {
  process.send?.(message);
};

/** Uses the resource each time that the worker holds the lease. `owner` identifies one tenure of the lease. */
async function work(node: { readonly locks: Locks }, worker: string): Promise<void> {
  for (let tenure = 1; ; tenure += 1) {
    try {
      await using lease = await node.locks.take('resource');
      const owner = `${worker} ${process.pid} ${tenure}`;
      for (let act = 0; act < 4; act += 1) {
        lease.check();
        // The resource counts an overlap only for an owner that it has seen before.
        if (suspendsNext && act > 0) {
          // The worst moment: the worker has just checked its lease, and uses the resource as soon as the process is resumed.
          suspendsNext = false;
          report({ type: 'suspending', owner });
          process.kill(process.pid, 'SIGSTOP');
        }
        report({ type: 'act', owner, worker, token: lease.token });
        await sleep(15);
      }
    } catch (error) {
      report({ type: 'lost', worker, code: String((error as { code?: unknown }).code) });
    }
  }
}

process.on('disconnect', () => process.exit());
process.on('message', (request: LockRequest) => {
  suspendsNext = request === 'suspend';
});

const locks = { durationMs: 2_000 };
const node = await startNode({ id, members: lockMembers, transport: bus, storage: data, locks });
for (const worker of workers.split(',')) void work(node, worker);
