// Compares the declarations of the working tree with a record in `tests/releases`.
import { dataFolder } from '@paxakos/testing';
import { apiBreaks, apiOf } from '../releases/api-breaks.mjs';
import { installRelease } from '../releases/releases.mjs';
import { publicPackages } from './workspace.mjs';

let present;

/** Fails if a part of the API in the archive `packages.tar.br` of a release is removed or narrowed. */
export function assertKeepsApi(t, archive) {
  const released = apiOf(installRelease(archive, dataFolder(t)));
  t.true(released.modules.has('paxakos'));
  present ??= apiOf(publicPackages);
  t.deepEqual(apiBreaks(released, present), [], 'Add and deprecate instead: see docs/compatibility.md');
}
