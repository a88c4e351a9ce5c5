import type { Card, CensusResult } from '../folder/census-files.ts';

const order: readonly string[] = ['host', 'unfit', 'failed', 'unknown', 'heir', 'loading', 'resting', 'reserve'];
/**
 * The maximum number of listed processes, because a member's status must fit into one message. Processes with the role `reserve`, which have not
 * loaded the member, are the first to be left out.
 */
const listedMax = 128;

/** Returns the processes of a machine as the `ProcessStatus` of the admin endpoint. */
export function processList(cards: ReadonlyMap<string, Card>, { unfit, cardless }: CensusResult): readonly object[] {
  const known = Array.from(cards, ([name, { pid, hostname, role, release, formats }]) => {
    const lacks = unfit[name] ?? null;
    return {
      pid,
      hostname,
      role: lacks === null ? role : 'unfit',
      release,
      version: formats['version'] ?? null,
      lacks,
    };
  });
  // A process of an old release may wait for the directory although its pid is unknown, because it runs in another container, or has not called
  // this host. List it with the pid `null`.
  const pids = cardless.pids.length === 0 && cardless.oldest !== undefined ? [null] : cardless.pids;
  const older = pids.map((pid) => ({
    pid,
    hostname: null,
    role: 'unknown',
    release: null,
    version: null,
    lacks: null,
  }));
  return [...known, ...older]
    .sort((a, b) => order.indexOf(a.role) - order.indexOf(b.role) || Number(a.pid) - Number(b.pid))
    .slice(0, listedMax);
}
