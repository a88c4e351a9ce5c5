import { type Decoration, defineDecoration } from '@paxakos/core';

/** Keeps the order of appends through faults even if `delegation`, which does the same, is off. */
export const appendOrder: Decoration<'appendOrder', object, Record<never, never>> = defineDecoration()({
  name: 'appendOrder',
  install({ keepOrder }): object {
    keepOrder();
    return {};
  },
});
