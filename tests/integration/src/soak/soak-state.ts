import { applyWith, BytesMap, type LogEntry, type State, StateMap } from '@paxakos/core';
import { type FrozenLeases, type LeaseEntry, LeaseTable } from '@paxakos/leaser';

/** Adds texts, sets one of them, or changes a lease. */
export type SoakEntry =
  | LogEntry<'fill', { readonly from: number; readonly to: number; readonly bytes: number }>
  | LogEntry<'put', { readonly key: number; readonly text: string }>
  | LeaseEntry;

interface FrozenSoak {
  readonly texts: StateMap<string> | BytesMap;
  readonly leases: FrozenLeases;
}

/** A large map of texts, and a table of leases. */
export class SoakState implements State<SoakEntry, FrozenSoak> {
  readonly texts: FrozenSoak['texts'];
  readonly leases: LeaseTable;

  constructor({ texts, leases }: Pick<FrozenSoak, 'texts'> & Partial<FrozenSoak>) {
    this.texts = texts instanceof BytesMap ? new BytesMap(texts) : new StateMap(texts);
    this.leases = new LeaseTable(leases);
    this.apply = applyWith<SoakEntry>({
      fill: ({ from, to, bytes }) => {
        for (let key = from; key < to; key += 1) this.#put(key, textOf(key, bytes));
      },
      put: ({ key, text }) => this.#put(key, text),
      ...this.leases.handlers,
    });
  }

  readonly apply: State<SoakEntry>['apply'];

  #put(key: number, text: string): void {
    if (this.texts instanceof BytesMap) this.texts.set(String(key), Buffer.from(text));
    else this.texts.set(String(key), text);
  }

  freeze(): FrozenSoak {
    return { texts: this.texts.freeze(), leases: this.leases.freeze() };
  }
}

/** Returns a text of this length that depends on the key. */
export function textOf(key: number, bytes: number): string {
  // A concatenated string would take up its full memory only later, so this one is created from a buffer.
  return Buffer.alloc(bytes, `${key} `).toString('latin1');
}
