import type { AnyLogEntry } from '@paxakos/core/contracts';

/** Describes an object as a single thread would see it: the outcome of each operation, and the value afterwards. */
export interface SequentialModel {
  /**
   * Returns the name of the object to which an entry belongs, or `undefined` if it belongs to no object. Operations on different
   * objects are independent.
   */
  objectOf(entry: AnyLogEntry): string | undefined;
  readonly initial: number | string | boolean;
  step(
    state: number | string | boolean,
    entry: AnyLogEntry,
  ): { readonly state: number | string | boolean; readonly outcome: unknown };
}

interface Fields extends AnyLogEntry {
  readonly key: string;
  readonly value: number;
  readonly from: number;
  readonly to: number;
  readonly amount: number;
  readonly element: number;
}

/** A model of registers, with the entries `write`, `read` and `compareAndSet`. */
export const registerModel: SequentialModel = {
  objectOf: (entry) =>
    ['write', 'read', 'compareAndSet'].includes(entry.type) ? `register ${(entry as Fields).key}` : undefined,
  initial: 0,
  step(state, entry) {
    const { type, value, from, to } = entry as Fields;
    if (type === 'write') return { state: value, outcome: null };
    if (type === 'read') return { state, outcome: state };
    return state === from ? { state: to, outcome: true } : { state, outcome: false };
  },
};

/** A model of a counter. Its only entry type is `add`, whose outcome is the new total. */
export const counterModel: SequentialModel = {
  objectOf: (entry) => (entry.type === 'add' ? 'counter' : undefined),
  initial: 0,
  step(state, entry) {
    const sum = (state as number) + (entry as Fields).amount;
    return { state: sum, outcome: sum };
  },
};

/** A model of a set, with the entries `include`, `exclude` and `has`. Each element is a separate object. */
export const setModel: SequentialModel = {
  objectOf: (entry) =>
    ['include', 'exclude', 'has'].includes(entry.type) ? `element ${(entry as Fields).element}` : undefined,
  initial: false,
  step(state, { type }) {
    if (type === 'include') return { state: true, outcome: !state };
    if (type === 'exclude') return { state: false, outcome: state };
    return { state, outcome: state };
  },
};

/** All models. */
export const sequentialModels: readonly SequentialModel[] = [registerModel, counterModel, setModel];
