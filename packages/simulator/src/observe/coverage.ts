import type { CommunicatorTrouble, Message, NodeId, PaxakosEvent, RoundNum } from '@paxakos/core/contracts';
import type { Life } from '../engine/life.ts';
import type { Observation, Operation, OperationResult } from './observation.ts';

/** A state counts as far behind once it trails the log by this many rounds. */
const farBehind = 50;

/** Counts how often a run reaches each branch and each fault. */
export class Coverage {
  readonly counts: Map<string, number> = new Map();
  /** The last round that each life has reported as committed. */
  readonly #committed = new WeakMap<Life, RoundNum>();
  /** For each outdated node, the round of the first entry that its code does not handle. */
  readonly #outdated = new Map<NodeId, RoundNum>();
  /** For each node, the round of the last snapshot that it has restored or installed. */
  readonly #snapshots = new Map<NodeId, RoundNum>();
  readonly #prepared = new Map<string, number>();
  readonly #proposed = new Map<string, string>();

  count(branch: string, times = 1): void {
    this.counts.set(branch, (this.counts.get(branch) ?? 0) + times);
  }

  see(observation: Observation): void {
    switch (observation.type) {
      case 'sent':
        return this.#sent(observation.message);
      case 'event':
        if (observation.event.type === 'commit') this.#committed.set(observation.life, observation.event.round);
        if (observation.event.type === 'outdated') this.#outdated.set(observation.life.node, observation.event.round);
        if (observation.event.type === 'install') this.#snapshots.set(observation.life.node, observation.event.round);
        return this.#event(observation.event);
      case 'started':
        this.#snapshots.delete(observation.life.node);
        if (observation.as === 'resume') this.count('a node resumes');
        if (observation.as === 'recover') this.count('a node recovers');
        if (observation.as === 'join') this.count('a node joins');
        return;
      case 'backupGiven':
        return this.count('a node recovers with an old snapshot');
      case 'served':
        return this.count('history is served from the storage');
      case 'saved':
        if (observation.bytes > 1_000_000) this.count('a snapshot of megabytes is stored');
        if (observation.bytes > 20_000_000) this.count('a snapshot of tens of megabytes is stored');
        return this.count('a snapshot is stored');
      case 'restored':
        this.#snapshots.set(observation.life.node, observation.image.round);
        return this.count('a snapshot is restored');
      case 'applied':
        if ((this.#committed.get(observation.life) ?? 0) >= observation.round + farBehind)
          this.count('a state is far behind the log');
        if (this.#outdated.get(observation.life.node) === observation.round) {
          this.#outdated.delete(observation.life.node);
          this.count('an outdated node continues with newer code');
        }
        if (['admit', 'dismiss'].includes(observation.entry.type)) this.count('a membership change is applied');
        if (observation.entry.type === 'window') this.count('a window change is applied');
        return;
      case 'settled':
        return this.#settled(observation.operation, observation.settled);
      case 'written':
        for (const record of observation.records) {
          if (record.type === 'accept' && record.entries.some(({ kind }) => kind === 'noop'))
            this.count('a no-op fills a round');
          if (record.type === 'accept' && record.entries.some(({ kind }) => kind === 'rejoin'))
            this.count('a rejoin is accepted');
        }
    }
  }

  #settled({ hasTicket, node }: Operation, settled: OperationResult): void {
    if (settled.kind === 'applied' && hasTicket === true && settled.round <= (this.#snapshots.get(node) ?? 0))
      this.count('an outcome comes from a snapshot');
    if (settled.kind !== 'failed') return;
    this.count(`append: ${settled.code}`);
    if (settled.effect === 'unknown') this.count('an append in doubt');
  }

  #event(event: PaxakosEvent): void {
    if (event.type === 'trouble') this.#trouble(event.trouble);
    if (event.type === 'install') this.count('a snapshot is installed');
    if (event.type === 'failure') this.count('a node fails');
    if (event.type === 'stranded') this.count('a node is stranded');
    if (event.type === 'replaced') this.count('a no-op replaces a rejected entry');
    if (event.type === 'gaps') this.count('a gap');
    if (event.type === 'outdated') this.count('a node is outdated');
    if (event.type === 'activate' && event.participation.type === 'partiallyActive') this.count('partially active');
  }

  #trouble({ reason = '', type }: CommunicatorTrouble): void {
    if (type === 'refused' && reason.startsWith('another cluster named')) this.count('another cluster is reported');
    if (reason.includes('the format version is unknown')) this.count('a frame of another format is reported');
    if (type === 'differs' && /^the \w+ option /.test(reason)) this.count('options that differ are reported');
  }

  #sent(message: Message): void {
    this.count(`message: ${message.type}`);
    if (message.type === 'promise') {
      if (message.accepted.length > 0) this.count('a promise reports accepted proposals');
      if (message.through !== Number.MAX_SAFE_INTEGER) this.count('a promise comes in parts');
    } else if (message.type === 'prepare') {
      const name = `${message.number.counter} ${message.number.life}`;
      const from = this.#prepared.get(name) ?? message.from;
      if (message.from > from) this.count('a mandate is extended to another cluster');
      this.#prepared.set(name, from);
    } else if (message.type === 'propose') {
      const name = `${message.number.counter} ${message.number.life}`;
      if (message.entries.length > 1) this.count('a run of several rounds');
      for (let round = message.from; round < message.from + message.entries.length; round += 1) {
        const before = this.#proposed.get(`${round}`);
        if (before === name) this.count('a proposal is sent again');
        else if (before !== undefined) this.count('a proposal of another leader is proposed again');
        this.#proposed.set(`${round}`, name);
      }
    } else if (message.type === 'meet' && message.bound) this.count('a founder is bound');
  }
}
