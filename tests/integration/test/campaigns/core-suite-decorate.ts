// core-suite.verify.test.ts runs core's own tests with the decorations of this module: all of them on each node, in the same order as in the
// package `paxakos`.
import type { CatchUp } from '@paxakos/catch-up';
import { type AnyState, defineDecoration, required } from '@paxakos/core';
import { LeaseTable, leaser } from '@paxakos/leaser';
import { releaser } from '@paxakos/releaser';
import { type Features, loadFeatures } from 'paxakos';

/** The states of these tests contain no leases. So each state gets an empty lease table, which is stored here. */
const tables = new WeakMap<AnyState, LeaseTable>();

function tableOf(state: AnyState): LeaseTable {
  const table = tables.get(state) ?? new LeaseTable();
  tables.set(state, table);
  return table;
}

/** An interval that is longer than any test, in ms. */
const quietMs = 1e9;

/** The options of most applications: appends on any node go to the leader. */
const usual: Features<AnyState> = {
  // The master leases are short. Heartbeats that are frequent enough to renew them would slow down the tests.
  heartbeats: { leaderIntervalMs: 1_000 },
  masterLeases: { leaseMs: 10 },
};

/** With these options, the decorations append nothing by themselves, and most appends stay on the node where they are made. */
const quiet: Features<AnyState> = {
  ...usual,
  heartbeats: { intervalMs: quietMs, leaderIntervalMs: quietMs },
  autofill: { delayMs: quietMs },
  ensureLeadership: { intervalMs: quietMs },
  catchUp: { stalledMs: 86_400_000 },
  verify: { intervalMs: Number.POSITIVE_INFINITY },
  leadership: false,
  delegation: { delegatee: ({ leader, attempts }) => (attempts > 3 ? leader : undefined) },
};

/** A decoration that hides the state until the node has started, because `leaser` would refuse a state without lease handlers. */
const hiding = defineDecoration()({
  name: 'hiding',
  install({ aroundRead, onEvent }) {
    let isStarted = false;
    onEvent('init', () => {
      isStarted = true;
    });
    aroundRead((next) => (fn, options) => next(isStarted ? fn : (_, ...rest) => fn({ apply() {} }, ...rest), options));
    return {};
  },
});

const decorations = [
  ...(await loadFeatures<AnyState>(process.env['PAXAKOS_TEST_QUIET'] === undefined ? usual : quiet)),
  hiding,
  leaser({ table: tableOf }),
  releaser({ table: tableOf }),
];

/** A decoration that keeps all nodes from sending snapshots, because the tests look at a broken node before they repair it. */
const keeping = defineDecoration()({
  name: 'keeping',
  needs: { catchUp: required<CatchUp>() },
  install({ uses }) {
    uses.catchUp.vet(() => false);
    return {};
  },
});

interface Builder {
  with(decoration: object): Builder;
}

/** Installs all decorations. Each one is created once, and serves every node. */
export function decorate(builder: Builder): Builder {
  return [...decorations, keeping].reduce((below, decoration) => below.with(decoration), builder);
}
