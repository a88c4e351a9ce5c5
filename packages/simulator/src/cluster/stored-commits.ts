import type { RoundNum } from '@paxakos/core/contracts';
import type { DurableRecord } from '@paxakos/core/internal/protocol';
import type { Observation } from '../observe/observation.ts';

/** Tracks the round up to which all commits are stored. These commits survive a restart. */
export class StoredCommits {
  #rounds = new Set<RoundNum>();
  #through: RoundNum = 0;
  /**
   * The number of writes that are not durable yet. `#replaced` is how many of them began before the latest snapshot, which replaces their records.
   */
  #pending = 0;
  #replaced = 0;

  get through(): RoundNum {
    return this.#through;
  }

  see(observation: Observation): void {
    switch (observation.type) {
      case 'started':
        this.#pending = 0;
        this.#replaced = 0;
        return;
      case 'written':
        this.#pending += 1;
        return;
      case 'durable':
        this.#pending -= 1;
        if (this.#replaced > 0) this.#replaced -= 1;
        else this.#note(observation.records);
        return;
      case 'recovered':
        return this.#note(observation.records);
      case 'saving':
        // The snapshot replaces all records before it, even if its round is earlier than theirs.
        this.#replaced = this.#pending;
        return this.clear();
      case 'saved':
      case 'restored':
        return this.#extend(observation.image.round);
    }
  }

  clear(): void {
    this.#rounds = new Set();
    this.#through = 0;
  }

  #note(records: readonly DurableRecord[]): void {
    for (const record of records) {
      if (record.type === 'entries') for (const { round } of record.entries) this.#rounds.add(round);
      if (record.type === 'commit')
        for (let round = record.from; round <= record.to; round += 1) this.#rounds.add(round);
    }
    this.#extend(this.#through);
  }

  #extend(round: RoundNum): void {
    this.#through = Math.max(this.#through, round);
    while (this.#rounds.delete(this.#through + 1)) this.#through += 1;
  }
}
