// Goal: a break of the released API shows in `npm test`. Method: compare the working tree with the record of the latest release.
// `upgrade/older-apis.test.mjs` has the other releases, and the tests of the comparison.
import { join } from 'node:path';
import test from 'ava';
import { latestRelease, releasesFolder } from '../releases/releases.mjs';
import { assertKeepsApi } from './released-api.mjs';

test(`release ${latestRelease}: no part of its API is removed or narrowed`, (t) =>
  assertKeepsApi(t, join(releasesFolder, latestRelease, 'packages.tar.br')));
