import { clone, workspace } from '../build.ts';
import { isMachineBusy, machine } from '../compare/compare.ts';
import { installBuild } from '../other-build.ts';
import { adviceFor, versionOf } from '../peers/servers.ts';
import { Scope } from '../scope.ts';
import type { FeatureOptions } from './feature-options.ts';
import { measureRow, type Result, type System } from './measure-row.ts';
import { ratioTable } from './result-tables.ts';
import { ownStage, peerStage } from './stage.ts';
import { writeFigures } from './write-figures.ts';

/** Times each feature through each interface, and prints the table. Rejects at the end if a row has failed. A missed target is no failure. */
export async function printFeatures(options: FeatureOptions): Promise<void> {
  const redis = versionOf('redis-server');
  if (redis === undefined) throw new Error(`--features needs redis-server: ${adviceFor('redis-server')}`);
  const warning = isMachineBusy() ? '. **These figures are provisional: other work occupied the processors**' : '';
  await using installations = new Scope();
  await using scope = new Scope();
  const { tarballs, against } = options;
  const builds = [
    tarballs === undefined ? workspace : installBuild(installations, 'tarballs', tarballs),
    ...(against === undefined ? [] : [installBuild(installations, 'against', against)]),
  ];
  const peer: System = { build: workspace, stage: peerStage(scope) };
  const own = builds.map((build): System => ({ build, stage: ownStage(scope.own(new Scope(build))) }));
  const results: Result[] = [];
  const failed: string[] = [];
  const startedAt = performance.now();
  for (const row of options.rows) {
    const vias = row.vias.filter((via) => options.vias.includes(via));
    if (vias.length === 0) continue;
    console.error(`${Math.round((performance.now() - startedAt) / 1_000)} s: ${row.name}`);
    try {
      results.push(...(await measureRow(row, vias, [peer, ...own], options)));
    } catch (error) {
      console.error(`${row.name} has failed: ${(error as Error).message}`);
      failed.push(row.name);
    }
  }
  const setting = `${machine()}, Redis ${redis}${warning}`;
  console.log(`${setting}\n\n${ratioTable(results)}`);
  if (failed.length > 0) throw new Error(`these rows have failed: ${failed.join(', ')}`);
  if (options.write) writeFigures(clone, setting, results);
}
