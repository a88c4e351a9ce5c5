import { join } from 'node:path';

/** A build of paxakos that the benchmark can measure. */
export interface Build {
  /** The folder with the programs of the benchmark that import this build. */
  readonly programs: string;
  /** The program of the command line. */
  readonly cli: string;
}

export const cliOfClone = (clone: string): string => join(clone, 'packages', 'cli', 'bin', 'paxakos.js');

/** The clone that contains the benchmark. The tests compile its programs into a deeper folder. */
export const clone: string = import.meta.dirname.slice(0, import.meta.dirname.lastIndexOf('/bench'));

export const workspace: Build = { programs: import.meta.dirname, cli: cliOfClone(clone) };
