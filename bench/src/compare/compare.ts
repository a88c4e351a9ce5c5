import { appendFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, loadavg, totalmem, type } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { adviceFor, versionOf } from '../peers/servers.ts';
import { Scope } from '../scope.ts';
import { type Case, cases, idle } from './cases.ts';
import type { CompareOptions } from './compare-options.ts';
import { measureGroup } from './measure-group.ts';
import { Profiles } from './profiles.ts';
import { caseTable, type Report } from './report.ts';
import { memoryOf } from './sample.ts';
import { systems } from './systems.ts';
import { targetTable } from './targets.ts';

/** Measures the selected cases, and prints the tables. Rejects at the end if a case has failed. A missed target is no failure. */
export async function compare(options: CompareOptions): Promise<void> {
  const { json } = options;
  // A path that cannot be written must fail before the run.
  if (json !== undefined) appendFileSync(json, '');
  const profiles = options.profile === undefined ? undefined : new Profiles(options.profile);
  const isBusy = isMachineBusy();
  if (isBusy) console.error('other work occupies the processors, so the figures will be too low and uneven');
  const report: Report = { command: commandOf(options), machine: machine(), isBusy, versions: {}, samples: {} };
  const selected = installed(
    cases.filter(({ name }) => options.cases.includes(name)),
    report.versions,
  );
  const startedAt = performance.now();
  const announce = (name: string): void =>
    console.error(`${Math.round((performance.now() - startedAt) / 1_000)} s: ${name}`);
  for (const group of new Set(selected.map((each) => each.group))) {
    announce(group);
    Object.assign(
      report.samples,
      await measureGroup(
        selected.filter((each) => each.group === group),
        options,
        profiles,
      ),
    );
  }
  const failed = selected.map(({ name }) => name).filter((name) => !(name in report.samples));
  if (options.cases.includes(idle)) {
    announce(idle);
    await measureIdle(report).catch((error: Error) => failed.push(`${idle} (${error.message})`));
  }
  announce('done');
  if (json !== undefined) writeFileSync(json, `${JSON.stringify(report, undefined, 2)}\n`);
  if (profiles !== undefined) console.log(profiles.summary());
  console.log(`\n${caseTable(report.samples)}\n\n${targetTable(report)}`);
  if (failed.length > 0) throw new Error(`these cases have failed: ${failed.join(', ')}`);
}

/** Returns the cases whose programs are installed, and adds the programs to `versions`. */
function installed(wanted: readonly Case[], versions: Report['versions']): readonly Case[] {
  const needOf = ({ system }: Case) => systems[system].needs;
  for (const program of new Set(wanted.flatMap((each) => needOf(each) ?? []))) {
    const version = versionOf(program);
    if (version === undefined)
      console.error(`${program} is not installed, so its cases are left out: ${adviceFor(program)}`);
    else versions[program] = version;
  }
  return wanted.filter((each) => needOf(each) === undefined || `${needOf(each)}` in versions);
}

async function measureIdle(report: Report): Promise<void> {
  await using scope = new Scope();
  const { client: _, ...members } = await (await systems.coordination.start(scope)).roles();
  // V8 returns the memory that it needed for loading modules only after several idle seconds.
  await sleep(30_000);
  report.idleMb = (await memoryOf(members)).map(({ nowMb }) => nowMb);
}

/** Leaves out the paths of this machine. */
function commandOf({ seconds, repeats, warmUpSeconds, profile }: CompareOptions): string {
  const profiled = profile === undefined ? '' : ' --profile DIR';
  return `npm run bench -- --peers --seconds ${seconds} --repeats ${repeats} --warm-up ${warmUpSeconds}${profiled}`;
}

export const isMachineBusy = (): boolean => (loadavg()[0] as number) >= availableParallelism();

export function machine(): string {
  const hardware = `${availableParallelism()} cores (${cpus()[0]?.model}), ${Math.round(totalmem() / 2 ** 30)} GiB`;
  return `${hardware}, ${type()}, Node.js ${process.versions.node}`;
}
