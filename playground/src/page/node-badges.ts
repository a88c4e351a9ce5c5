import type { Status } from '@paxakos/core';
import { seconds } from '../engine/player.ts';
import type { NodeView } from '../engine/view.ts';
import type { IconName } from './icon.tsx';

/** A short fact beside a node. */
export interface Badge {
  readonly text: string;
  readonly tone: 'plain' | 'lead' | 'good' | 'warn' | 'bad' | 'snapshot' | 'lock';
  readonly icon?: IconName;
}

const statuses: Record<Status, Badge> = {
  leading: { text: 'leading', tone: 'lead', icon: 'crown' },
  following: { text: 'following', tone: 'plain' },
  lagging: { text: 'lagging', tone: 'warn' },
  cutOff: { text: 'cut off', tone: 'bad' },
  disoriented: { text: 'no state', tone: 'bad' },
  outdated: { text: 'outdated', tone: 'bad' },
  failed: { text: 'failed', tone: 'bad' },
  stopped: { text: 'stopping', tone: 'plain' },
};

/** The result of a comparison stays in sight for this many simulated milliseconds. */
const checkShownMs = 600;

export function statusOf({ isBidding, process, status }: NodeView): Badge {
  if (process === 'paused') return { text: 'paused', tone: 'warn', icon: 'pause' };
  if (process === 'killed') return { text: 'killed', tone: 'bad', icon: 'no' };
  if (process === 'wiped') return { text: 'disk lost', tone: 'bad', icon: 'no' };
  if (process !== 'up' || status === undefined) return { text: process, tone: 'plain' };
  return isBidding && status === 'following' ? { text: 'bidding', tone: 'warn' } : statuses[status];
}

function participationOf({ participation }: NodeView, isMember: boolean): Badge | undefined {
  if (!isMember) return { text: 'not a member', tone: 'plain' };
  if (participation?.type === 'passive') return { text: 'no vote yet', tone: 'warn' };
  if (participation?.type !== 'partiallyActive') return undefined;
  return { text: `votes from ${participation.from}`, tone: 'warn' };
}

function lockOf({ lock }: NodeView, time: number): Badge | undefined {
  if (lock === undefined) return undefined;
  if (lock === 'waiting') return { text: 'waiting', tone: 'plain', icon: 'lock' };
  if (lock.until <= time) return { text: `token ${lock.token}, expired`, tone: 'bad', icon: 'lock' };
  return { text: `token ${lock.token}, ${seconds(lock.until - time, 1)}`, tone: 'lock', icon: 'lock' };
}

function repairOf({ catchUp, state }: NodeView): Badge | undefined {
  if (catchUp === 'searching') return { text: 'needs snapshot', tone: 'snapshot' };
  if (catchUp !== undefined)
    return { text: `snapshot ${Math.round((100 * catchUp.bytesReceived) / catchUp.bytesTotal)} %`, tone: 'snapshot' };
  return state?.isCorrupted ? { text: 'corrupted', tone: 'bad', icon: 'warning' } : undefined;
}

function checkOf({ check }: NodeView, time: number): Badge | undefined {
  if (check === undefined || time > check.at + checkShownMs) return undefined;
  if (check.type === 'equal') return { text: 'verified', tone: 'good', icon: 'yes' };
  return check.type === 'undecided' ? { text: 'states differ', tone: 'bad', icon: 'warning' } : undefined;
}

/** Returns the status of a node, and the most important further fact. The stage has no room for more. */
export function badgesOf(node: NodeView, isMember: boolean, time: number): Badge[] {
  const { leaseUntil = 0 } = node;
  const lease: Badge = { text: `lease ${seconds(leaseUntil - time, 1)}`, tone: 'lead', icon: 'clock' };
  const fact =
    repairOf(node) ??
    lockOf(node, time) ??
    participationOf(node, isMember) ??
    (leaseUntil > time ? lease : checkOf(node, time));
  return fact === undefined ? [statusOf(node)] : [statusOf(node), fact];
}
