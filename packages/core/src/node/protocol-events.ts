import type { AnyLogEntry, CommunicatorTrouble, PaxakosEvent, VoteSeen } from '../contracts/index.ts';
import { DisorientedError } from '../contracts/index.ts';
import { hasFakeTimers } from '../platform/real-time.ts';
import type { Protocol } from '../protocol/index.ts';
import type { ProtocolEvent } from '../protocol/terms/effect.ts';
import { voteData } from './append/append-errors.ts';
import type { Applier } from './apply/applier.ts';
import type { LeaderWatch } from './health/leader-watch.ts';
import type { MissingDecorations } from './health/missing-decorations.ts';
import type { ClusterMembers } from './members/cluster-members.ts';
import type { EventHub } from './runtime/event-hub.ts';
import { isTrouble, type TroubleParts, troubleOf, unusedBackup } from './trouble-of.ts';

/** The parts of a node that the events of the protocol concern. */
export interface ProtocolEventParts extends TroubleParts {
  readonly hub: EventHub<AnyLogEntry>;
  readonly protocol: Protocol;
  readonly applier: Applier;
  readonly members: ClusterMembers;
  readonly missing: MissingDecorations;
  readonly likelyLeader: LeaderWatch;
  readonly voteListeners: readonly ((vote: VoteSeen) => void)[];
  emit(event: PaxakosEvent): void;
  reportTrouble(trouble: CommunicatorTrouble): void;
  whenStarted(call: () => void): void;
  eject(reason: unknown): Promise<void>;
}

/** Passes an event of the protocol to the parts of the node that it concerns, and to the application. */
export function dispatchProtocolEvent(core: ProtocolEventParts, event: ProtocolEvent): void {
  core.likelyLeader.note(event);
  core.missing.note(event);
  if (event.type === 'vote') {
    const { kind, voter, incarnation, number, round, requestedAt } = event;
    const data = voteData(event.data, core.options.codec);
    for (const listener of core.voteListeners) listener({ kind, voter, incarnation, number, round, data, requestedAt });
  } else if (event.type === 'commit') {
    const { from, to, number } = event;
    for (let round = from; round <= to && core.hub.wants('commit'); round += 1)
      core.emit({ type: 'commit', round, number });
  } else if (event.type === 'baseless') {
    if (core.protocol.view.settings.initial.snapshot !== undefined) core.reportTrouble(unusedBackup);
    if (event.round === 0) beginAnew(core);
    else void core.eject(new DisorientedError('none'));
  } else if (event.type === 'memberChange') {
    core.members.applied(event.round, event.refusal);
  } else if (event.type === 'outdated') {
    core.whenStarted(() => core.emit(event));
  } else if (isTrouble(event)) {
    // Reports no slow disk under fake timers, because a test that advances them makes each write look slow.
    if (event.type !== 'disk' || !hasFakeTimers()) core.reportTrouble(troubleOf(event, core));
  } else if (core.hub.wants(event.type)) {
    core.emit(event);
  }
}

/** Replaces the state loaded from a backup with the initial state, because the cluster was not founded from that backup. */
function beginAnew(core: ProtocolEventParts): void {
  core.applier.install(core.options.state.create(), 0);
  core.emit({ type: 'install', round: 0 });
}
