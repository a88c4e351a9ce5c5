import type { ProfileName } from '@paxakos/simulator';

/** The settings that all runs of a command share. They contain only plain data, so that workers can receive them. */
export interface RunSettings {
  readonly profile: ProfileName;
  readonly nodes: number | undefined;
  readonly horizonMs: number | undefined;
  readonly heals?: 'majority';
  /** The path of the module that contains the application's state, as it was given. */
  readonly state: string | undefined;
}
