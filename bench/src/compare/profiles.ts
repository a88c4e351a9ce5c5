import { mkdirSync, writeFileSync } from 'node:fs';
import type { Profiler } from 'node:inspector/promises';
import { join } from 'node:path';
import type { Roles } from './system.ts';

const printedFunctions = 20;

/** The sum of all measurements of one process in one case. */
interface Total {
  files: number;
  operations: number;
  readonly selfUs: Map<string, number>;
}

/** Writes a CPU profile for each process and measurement, and adds up the self times. */
export class Profiles {
  readonly #directory: string;
  readonly #totals = new Map<string, Total>();

  constructor(directory: string) {
    mkdirSync(directory, { recursive: true });
    this.#directory = directory;
  }

  /** Starts the profilers. Resolves to a function that stops them. */
  async start(caseName: string, roles: Roles): Promise<(operations: number) => Promise<void>> {
    const processes = Object.entries(roles);
    await Promise.all(processes.map(([, each]) => each.startProfile()));
    return async (operations) => {
      await Promise.all(
        processes.map(async ([role, each]) => this.#add(`${caseName}.${role}`, await each.stopProfile(), operations)),
      );
    };
  }

  /** Returns the functions with the greatest self times. The second follower does the same as the first, or less. */
  summary(): string {
    const lines: string[] = [];
    for (const name of [...this.#totals.keys()].filter((each) => !each.endsWith('follower2')).sort()) {
      const { operations, selfUs } = this.#totals.get(name) as Total;
      const busyUs = [...selfUs.values()].reduce((sum, us) => sum + us, 0);
      lines.push(`\n${name}: the main thread is busy for ${(busyUs / operations).toFixed(2)} µs of each operation`);
      for (const [place, us] of [...selfUs].sort((one, other) => other[1] - one[1]).slice(0, printedFunctions))
        lines.push(
          `${(us / operations).toFixed(2).padStart(9)} µs ${((100 * us) / busyUs).toFixed(1).padStart(5)} %  ${place}`,
        );
    }
    return lines.join('\n');
  }

  #add(name: string, profile: Profiler.Profile, operations: number): void {
    const total = this.#totals.getOrInsertComputed(name, () => ({
      files: 0,
      operations: 0,
      selfUs: new Map<string, number>(),
    }));
    total.files += 1;
    total.operations += operations;
    writeFileSync(join(this.#directory, `${name}.${total.files}.cpuprofile`), JSON.stringify(profile));
    const places = new Map(profile.nodes.map(({ id, callFrame }) => [id, placeOf(callFrame)]));
    const { samples = [], timeDeltas = [] } = profile;
    for (const [index, id] of samples.entries()) {
      const place = places.get(id) as string;
      // A sample lasts until the next one. The calls of the profiler itself are no part of the work.
      if (place !== '(idle)' && !place.includes('node:inspector'))
        total.selfUs.set(place, (total.selfUs.get(place) ?? 0) + (timeDeltas[index + 1] ?? 0));
    }
  }
}

function placeOf({ functionName, url, lineNumber }: Profiler.ProfileNode['callFrame']): string {
  const name = functionName || '(anonymous)';
  return url === '' ? name : `${name}  ${url.replace(/^file:.*\/([^/]+)\/dist\//, '$1/')}:${lineNumber + 1}`;
}
