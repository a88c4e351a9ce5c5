import type { CampaignOptions } from '@paxakos/simulator';
import { decorateWith, simulation as plain } from './majority-simulation.ts';

/** The export that `paxakos simulate --majority --state` reads. The nodes have the defaults of `startNode`, and master leases. */
export const simulation: CampaignOptions = { ...plain, decorate: await decorateWith({ masterLeases: true }) };
