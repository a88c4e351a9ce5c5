import { autofill } from '@paxakos/autofill';
import { type CatchUp, catchUp } from '@paxakos/catch-up';
import { clients } from '@paxakos/client';
import {
  type ClusterMaps,
  type Elections,
  elections,
  type Locks,
  locks,
  maps,
  type Presence,
  presence,
} from '@paxakos/coordination';
import type { PaxakosNode } from '@paxakos/core';
import { type Delegation, delegation } from '@paxakos/delegation';
import { ensureLeadership } from '@paxakos/ensure-leadership';
import { heartbeats } from '@paxakos/heartbeats';
import { type Leadership, leadership } from '@paxakos/leadership';
import { type Logger, logging } from '@paxakos/logging';
import { type MasterLeases, masterLeases } from '@paxakos/master-leases';
import { releaser } from '@paxakos/releaser';
import { type Schedules, schedules } from '@paxakos/schedules';
import { type FieldsSchema, schemas } from '@paxakos/schemas';
import { trackLeadership } from '@paxakos/track-leadership';
import { type Verify, verify } from '@paxakos/verify';
import type { AddEntry, AppState } from './counter.ts';
import type { DecorationName, Settings } from './settings.ts';

/** A node with the APIs of the decorations that are on. */
export type DecoratedNode = PaxakosNode<AddEntry, AppState> & {
  readonly catchUp?: CatchUp;
  readonly verify?: Verify;
  readonly masterLeases?: MasterLeases;
  readonly leadership?: Leadership;
  readonly delegation?: Delegation;
  readonly locks?: Locks;
  readonly elections?: Elections;
  readonly presence?: Presence;
  readonly schedules?: Schedules;
  readonly maps?: ClusterMaps<{ config: string }>;
};

const lockMs = 3_000;
export const masterLeaseMs = 2_000;

const positiveAmount: FieldsSchema<{ amount: number }> = {
  '~standard': {
    version: 1,
    validate(fields) {
      const { amount } = fields as { readonly amount: number };
      return amount > 0 ? { value: { amount } } : { issues: [{ message: 'must be positive', path: ['amount'] }] };
    },
  },
};

/** What a node offers to its decorations. */
interface Surroundings {
  readonly logger: Logger;
  readonly wallClock: () => number;
}

/** The times suit a network that is slow enough to watch. */
const makers: Record<DecorationName, (settings: Settings, around: Surroundings) => object> = {
  trackLeadership: () => trackLeadership(),
  heartbeats: ({ decorations }) =>
    heartbeats(decorations.includes('masterLeases') ? { leaderIntervalMs: masterLeaseMs / 4 } : {}),
  autofill: () => autofill({ delayMs: 1_000 }),
  ensureLeadership: () => ensureLeadership({ intervalMs: 1_500 }),
  catchUp: ({ chunkBytes, chunksInFlightMax, stalledMs }) =>
    catchUp({ chunkBytes, chunksInFlightMax, stalledMs, answerMs: 1_500 }),
  verify: ({ everyRounds, intervalMs }) => verify({ everyRounds, intervalMs }),
  // To measure the drift of a clock would take 50 delays of a message.
  masterLeases: () => masterLeases({ leaseMs: masterLeaseMs, measuresDrift: false }),
  leadership: () => leadership({ stepMs: 2_000 }),
  delegation: () => delegation({ resendMs: 600 }),
  schemas: () => schemas<AddEntry>({ add: positiveAmount }),
  clients: () => clients(),
  // The default label names the process, so a run would differ between Node.js and a browser.
  locks: () => locks({ durationMs: lockMs, label: 'playground' }),
  releaser: () => releaser({ table: ({ leases }: AppState) => leases, marginMs: 0 }),
  elections: () => elections(),
  presence: () => presence(),
  maps: () => maps({ config: true }),
  schedules: (_, { wallClock }) => schedules({ wallClock }),
  logging: (_, { logger }) => logging({ logger }),
};

/** Creates the decorations that are on, in the order in which a node adds them. */
export const decorationsOf = (settings: Settings, around: Surroundings): object[] =>
  settings.decorations.map((name) => makers[name](settings, around));
