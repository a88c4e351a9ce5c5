import { jsonCodec, type RoundRange } from '@paxakos/core';
import type { Entry } from '@paxakos/core/contracts';
import { payloadOf } from '@paxakos/core/internal/formats';
import type { Observation } from '@paxakos/simulator/internal/browser';
import type { EntryView, LogView } from './view.ts';

export function entryViewOf(entry: Entry): EntryView {
  if (entry.kind === 'noop') return { kind: 'noop', text: 'no-op' };
  if (entry.kind !== 'application') return { kind: 'members', text: entry.kind };
  const { type, amount } = jsonCodec.decode(payloadOf(entry)) as { readonly type: string; readonly amount: number };
  if (type === 'add') return { kind: 'add', text: amount < 0 ? `−${-amount}` : `+${amount}` };
  return { kind: type.startsWith('lease/') ? 'lock' : 'map', text: type };
}

/** Follows the log of one node, by what reaches its disk and by its events. */
export class LogWatch {
  readonly #committedIn: (round: number) => EntryView | undefined;
  #view: LogView | undefined;
  #applied = 0;
  #installed = 0;
  #gaps: readonly RoundRange[] = [];
  readonly #open = new Map<number, { readonly entry: EntryView; readonly isCommitted: boolean }>();

  constructor(committedIn: (round: number) => EntryView | undefined) {
    this.#committedIn = committedIn;
  }

  get view(): LogView {
    this.#view ??= { applied: this.#applied, installed: this.#installed, open: new Map(this.#open), gaps: this.#gaps };
    return this.#view;
  }

  see(observation: Observation): void {
    if (observation.type === 'durable' || observation.type === 'recovered') {
      for (const record of observation.records) {
        if (record.type !== 'accept') continue;
        for (const [index, entry] of record.entries.entries())
          this.#put(record.from + index, entryViewOf(entry), false);
      }
    } else if (observation.type === 'restored') {
      const { accepted, committed, round } = observation.image;
      this.#reach(round);
      for (const each of accepted) this.#put(each.round, entryViewOf(each.entry), false);
      for (const each of committed) this.#put(each.round, entryViewOf(each.entry), true);
    } else if (observation.type === 'event') {
      const { event } = observation;
      if (event.type === 'commit') this.#put(event.round, this.#committedIn(event.round), true);
      else if (event.type === 'gaps') this.#gaps = event.gaps;
      else if (event.type === 'install') this.#installed = event.round;
      if (event.type === 'apply' || event.type === 'install' || event.type === 'init') this.#reach(event.round);
      this.#view = undefined;
    }
  }

  #put(round: number, entry: EntryView | undefined, isCommitted: boolean): void {
    if (entry === undefined || round <= this.#applied || this.#open.get(round)?.isCommitted) return;
    this.#open.set(round, { entry, isCommitted });
    this.#view = undefined;
  }

  #reach(applied: number): void {
    this.#applied = applied;
    for (const round of this.#open.keys()) if (round <= applied) this.#open.delete(round);
    this.#view = undefined;
  }
}
