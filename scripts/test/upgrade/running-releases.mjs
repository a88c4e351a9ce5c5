import { isVerifying } from '@paxakos/testing';
import { latestRelease, releasesWith } from '../../releases/releases.mjs';

/** Of the older releases, CI checks the API, the data and the compilation. Only `npm run verify` runs their programs and nodes. */
export const isRunning = (name) => isVerifying || name === latestRelease;

export const runningReleases = () => releasesWith('packages.tar.br').filter(({ name }) => isRunning(name));
