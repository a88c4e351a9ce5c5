// `npm run record -- COMMIT` writes the record of a released commit into the folder `tests/releases`. The record of the
// release before it then keeps only its data.
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mustRun, root } from '../bootstrap.mjs';
import { writeArchive } from '../pack/tarballs.mjs';
import { archivePackages, buildCommit } from './build-commit.mjs';
import { controlsOf } from './controls.mjs';
import { documentedIn } from './documented.mjs';
import { goldenSamplesOf } from './format-breaks.mjs';
import { pruneRecord } from './prune.mjs';
import {
  copyDataProgram,
  installRelease,
  previousPath,
  previousRelease,
  releasesFolder,
  unpackArchive,
} from './releases.mjs';
import { digestsIn } from './tarball-digests.mjs';

/** Lets the release in `consumer` write its data, and proves that the release itself can read the archived copy. */
function recordData(workspace, consumer, record) {
  const program = join(consumer, 'data-program.mjs');
  for (const folder of [consumer, record]) copyDataProgram(join(root, 'scripts/releases'), folder);
  const data = join(consumer, 'data');
  for (const ending of ['stop', 'kill']) {
    const cwd = join(data, ending);
    mkdirSync(cwd, { recursive: true });
    const { status, signal } = spawnSync(process.execPath, [program, ending], { cwd, stdio: 'inherit' });
    if (ending === 'kill' ? signal !== 'SIGKILL' : status !== 0)
      throw new Error(`the release cannot write its data (${ending})`);
    const cli = join(workspace, 'packages/cli/bin/paxakos.js');
    mustRun(process.execPath, [cli, 'restore', 'backup', '--data', 'restored-a', '--yes'], cwd);
    // The claim on a directory names this machine. The upgrade of a running cluster tests the claims of a release.
    for (const path of readdirSync(cwd, { recursive: true }).filter((each) => /^[\w-]+\/claim-/.test(each)))
      rmSync(join(cwd, path), { recursive: true, force: true });
  }
  writeArchive(join(record, 'data.tar.br'), data, { brotli: true });
  unpackArchive(join(record, 'data.tar.br'), join(consumer, 'copy'));
  for (const ending of ['stop', 'kill'])
    for (const mode of ['open', 'restore']) mustRun(process.execPath, [program, mode], join(consumer, 'copy', ending));
}

/** Copies the examples. Their `runs.json` begins as a copy of that of the previous release. */
function recordPrograms(workspace, record) {
  cpSync(join(workspace, 'examples/src'), join(record, 'programs'), { recursive: true });
  copyFileSync(previousPath('runs.json'), join(record, 'runs.json'));
}

const [given] = process.argv.slice(2);
if (given === undefined) throw new Error('usage: npm run record -- COMMIT');
const commit = execFileSync('git', ['rev-parse', '--short=8', `${given}^{commit}`], {
  cwd: root,
  encoding: 'utf8',
}).trim();
const target = join(releasesFolder, commit);
if (existsSync(target)) throw new Error(`${target} exists, and the data of a release is recorded only once`);

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-record-'));
try {
  const [record, consumer] = [join(scratch, 'record'), join(scratch, 'consumer')];
  mkdirSync(record);
  const workspace = buildCommit(commit, scratch);
  archivePackages(workspace, join(record, 'packages.tar.br'));
  mustRun(process.execPath, ['scripts/dev.mjs', 'pack', join(scratch, 'tarballs')], workspace);
  const lists = {
    'tarballs.json': digestsIn(join(scratch, 'tarballs')),
    'formats.json': goldenSamplesOf(workspace),
    'controls.json': await controlsOf(workspace),
    'documented.json': documentedIn(workspace),
    'breaks.json': { deliberate: {}, harmless: {} },
  };
  for (const [name, list] of Object.entries(lists))
    writeFileSync(join(record, name), `${JSON.stringify(list, null, 2)}\n`);
  recordPrograms(workspace, record);
  installRelease(join(record, 'packages.tar.br'), consumer);
  recordData(workspace, consumer, record);
  cpSync(record, target, { recursive: true });
  const isOlder =
    spawnSync('git', ['merge-base', '--is-ancestor', commit, previousRelease], { cwd: root }).status === 0;
  pruneRecord(isOlder ? target : join(releasesFolder, previousRelease));
  if (!isOlder) writeFileSync(join(releasesFolder, 'latest'), `${commit}\n`);
  console.log(`${target} is written. Describe new programs in its runs.json, and then run npm run test:upgrade`);
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
