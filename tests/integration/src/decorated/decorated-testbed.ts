import type { NodeBuilder } from '@paxakos/core';
import {
  type CampaignOptions,
  counterModel,
  registerModel,
  setModel,
  testbedChanges,
  testbedEntry,
  testbedRead,
  type WorkloadRandom,
} from '@paxakos/simulator';
import { type DecoratedState, decoratedFactory, digestOf } from './decorated-state.ts';

/** The options that run the testbed inside a coordinated state. */
export const decoratedTestbed: CampaignOptions = {
  state: (founders, window) => decoratedFactory(founders, window) as never,
  workload: testbedEntry as (id: string, random: WorkloadRandom) => never,
  digest: (state) => digestOf(state as DecoratedState),
  changes: testbedChanges,
  models: [registerModel, counterModel, setModel],
  reads(id, random) {
    const { entry, read } = testbedRead(id, random);
    return { entry, read: (state) => read((state as unknown as DecoratedState).own.testbed) };
  },
  operatorInstallsSnapshots: false,
  requireUnpromptedLeader: true,
};

export function withDecorations(
  builder: object,
  decorations: readonly object[],
): ReturnType<NonNullable<CampaignOptions['decorate']>> {
  return decorations.reduce<NodeBuilder<never, object>>(
    (below, decoration) => below.with(decoration as never) as never,
    builder as never,
  ) as never;
}
