export type { Violation } from './cluster/simulated-environment.ts';
export type {
  Application,
  ClientContext,
  DriveContext,
  NodeContext,
  SimulatedRead,
  Startable,
  WorkloadRandom,
} from './options/application.ts';
export type { Changes } from './options/changes.ts';
export { type ProfileName, profileNames } from './options/profile-name.ts';
export type { SimulationOptions } from './options/simulation-options.ts';
export { branches } from './run/branches.ts';
export { beyondHealingMax, type CampaignOptions, type CampaignResult, campaign } from './run/campaign.ts';

export { shrink } from './run/shrink.ts';
export { type SimulationResult, simulate } from './run/simulate.ts';
export { counterModel, registerModel, type SequentialModel, setModel } from './testbed/sequential-model.ts';
export { testbedChanges, testbedEntry, testbedRead } from './testbed/testbed-entry.ts';
export { type FrozenTestbed, type TestbedEntry, TestbedState } from './testbed/testbed-state.ts';
