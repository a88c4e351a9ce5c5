import type { CampaignOptions } from '@paxakos/simulator';
import { decoratedSimulation } from './decorated-simulation.ts';

/** The export that `paxakos simulate --state` reads. Each thread loads this module once. */
export const simulation: CampaignOptions = await decoratedSimulation();
