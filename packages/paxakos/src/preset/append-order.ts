import { type Decoration, defineDecoration } from '@paxakos/core';
import { waitingForFounders } from './wait-for-founders.ts';

/** Keeps the order of appends through faults even if `delegation`, which does the same, is off. Lets them wait for the founders. */
export const appendOrder: Decoration<'appendOrder', object, Record<never, never>> = defineDecoration()({
  name: 'appendOrder',
  install({ aroundRoute, keepOrder, node }): object {
    keepOrder();
    aroundRoute((next) => waitingForFounders(node, next));
    return {};
  },
});
