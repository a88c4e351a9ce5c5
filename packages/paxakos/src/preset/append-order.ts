import { type Decoration, defineDecoration } from '@paxakos/core';
import { waitingForFounders } from './wait-for-founders.ts';

/**
 * Keeps appends in order across failures, even if `delegation` (which also does that) is off. Also lets appends wait until the cluster is
 * founded.
 */
export const appendOrder: Decoration<'appendOrder', object, Record<never, never>> = defineDecoration()({
  name: 'appendOrder',
  install({ aroundRoute, keepOrder, node }): object {
    keepOrder();
    aroundRoute((next) => waitingForFounders(node, next));
    return {};
  },
});
