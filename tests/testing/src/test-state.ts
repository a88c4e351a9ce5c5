import {
  type ApplyContext,
  applyWith,
  type LogEntry,
  type OutcomeOf,
  type State,
  type StateFactory,
} from '@paxakos/core';
import type { EntryOfType } from '@paxakos/core/internal';
import { freshId } from './fresh-id.ts';

/** The entries of a `TestState`. */
export type TestEntry =
  | LogEntry<'add', { value: number }, number>
  | LogEntry<'members', { ids: readonly string[] }>
  | LogEntry<'setting', { value: number }>;

/** The frozen form of a `TestState`. */
export interface FrozenTestState {
  readonly sum: number;
  readonly setting: number;
  readonly log: readonly string[];
}

const allTypes: readonly TestEntry['type'][] = ['add', 'members', 'setting'];

/** A state with a sum, a `setting` for tests of options that depend on the state, and the ids of all entries in their order. */
export class TestState implements State<TestEntry, FrozenTestState> {
  sum: number;
  setting: number;
  readonly log: string[];
  readonly entryTypes: readonly TestEntry['type'][];

  constructor({ sum, setting, log }: FrozenTestState, entryTypes: readonly TestEntry['type'][] = allTypes) {
    this.entryTypes = entryTypes;
    this.sum = sum;
    this.setting = setting;
    this.log = [...log];
  }

  readonly #apply = applyWith<TestEntry>({
    add: ({ value }) => {
      this.sum += value;
      return this.sum;
    },
    members: ({ ids }, { setMembers }) => setMembers(ids.map((id) => ({ id }))),
    setting: ({ value }) => {
      this.setting = value;
    },
  });

  apply(entry: TestEntry, context: ApplyContext): OutcomeOf<TestEntry> {
    this.log.push(entry.id);
    return this.#apply(entry, context);
  }

  freeze(): FrozenTestState {
    const { sum, setting, log } = this;
    return { sum, setting, log: [...log] };
  }
}

/** Returns a factory for states with this initial `setting`. The states handle only entries of the types in `entryTypes`. */
export function testStates(
  setting = 0,
  entryTypes?: readonly TestEntry['type'][],
): StateFactory<TestState, FrozenTestState> {
  return {
    create: () => new TestState({ sum: 0, setting, log: [] }, entryTypes),
    thaw: (frozen) => new TestState(frozen, entryTypes),
  };
}

export function add(value = 1, id: string = freshId()): EntryOfType<TestEntry, 'add'> {
  return { id, type: 'add', value };
}

export function setMembers(...ids: string[]): EntryOfType<TestEntry, 'members'> {
  return { id: freshId(), type: 'members', ids };
}

export function set(value: number): EntryOfType<TestEntry, 'setting'> {
  return { id: freshId(), type: 'setting', value };
}
