import { isVerifying } from '@paxakos/testing';
import { latestRelease, releasesWith } from '../../releases/releases.mjs';

/** Of the older releases, CI checks the compilation, and the data of a kill. `npm run verify` also runs their programs and nodes. */
export const isRunning = (name) => isVerifying || name === latestRelease;

/** `peculiar` names an older release with a behaviour that the latest one lacks. */
export const runningReleases = (peculiar) =>
  releasesWith('packages.tar.br').filter(({ name }) => isRunning(name) || name === peculiar);
