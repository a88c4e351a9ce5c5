// Goal: the commands work on the stopped directories of each release, and lose nothing there (H106). Method: the tarball of the working
// tree reads and changes the recorded directories. The program of the record then checks their data.
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { livenessMs } from '@paxakos/testing';
import test from 'ava';
import { copyDataProgram, installPrevious, releasesWith, unpackArchive } from '../../releases/releases.mjs';
import { succeeds } from '../workspace.mjs';
import { installWorkingTree } from './install-working-tree.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-stopped-'));
const cli = join(scratch, 'present/node_modules/paxakos/bin/paxakos.js');
const notesFile = join(scratch, 'present/notes.mjs');

test.before('the working tree can be installed', () => installWorkingTree(join(scratch, 'present')));
test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

/** Runs a sole member, which prints a value and stores the next one. */
const sole = `import { startNode } from 'paxakos';
const [ending] = process.argv.slice(2);
const node = await startNode({ id: 'a', members: [{ id: 'a' }], transport: 'memory:', storage: 'sole', maps: { m: true } });
console.log(JSON.stringify((await node.maps.m.get('k'))?.value ?? null));
await node.maps.m.set('k', 'bad');
if (ending === 'kill') process.exit();
await node.stop();`;

/** The module of the recorded nodes, whose program defines their state itself. */
const notes = `import { applyWith, defineMember } from 'paxakos';
const notes = (frozen) => ({ apply: applyWith({ note: () => {} }), freeze: () => frozen });
export const member = defineMember({ state: { create: () => notes({}), thaw: notes } });`;

const filesIn = (folder) => readdirSync(folder).map((name) => [name, statSync(join(folder, name)).mtimeMs]);

const runnerIn =
  (t, cwd) =>
  (...args) =>
    succeeds(t, process.execPath, args, { cwd, limitMs: livenessMs });

for (const ending of ['kill', 'stop'])
  test.serial(`H106: the previous release opens its directory after a ${ending} and a repair`, async (t) => {
    const home = join(scratch, `previous-${ending}`);
    mkdirSync(home);
    installPrevious(home);
    writeFileSync(join(home, 'sole.mjs'), sole);
    const run = runnerIn(t, home);
    await run('sole.mjs', ending);
    await run(cli, 'map', 'set', 'm', 'k', 'good', '--yes', '--data', 'sole');
    t.regex(await run('sole.mjs', ending), /^"good"$/m);
  });

for (const { name, folder, path } of releasesWith('data.tar.br'))
  for (const ending of ['kill', 'stop'])
    test.serial(`H106: the directories of release ${name} stay whole after a ${ending} and a repair`, async (t) => {
      const home = join(scratch, 'present', `${name}-${ending}`);
      unpackArchive(path, home);
      copyDataProgram(folder, home);
      writeFileSync(notesFile, notes);
      const cwd = join(home, ending);
      const run = runnerIn(t, cwd);

      const before = filesIn(join(cwd, 'b'));
      t.regex(
        await run(cli, 'map', 'get', 'config', 'kept 0', '--data', 'b', '--stale', '--member', notesFile),
        /"list"/,
      );
      t.deepEqual(filesIn(join(cwd, 'b')), before);
      if (existsSync(join(cwd, 'machine')))
        await run(cli, 'map', 'set', 'repairs', 'k', '1', '--yes', '--data', 'machine');
      if (existsSync(join(cwd, 'hall')))
        await run(cli, 'map', 'set', 'repairs', 'k', '1', '--yes', '--data', 'hall', '--member', 'hall.mjs');
      t.regex(await run('../data-program.mjs', 'open'), /^all data is there$/m);
    });
