import { closeSync, openSync, writeFileSync } from 'node:fs';
import { InvalidError } from '@paxakos/core';
import { reasonOf } from '@paxakos/core/internal';
import { type SimulationOptions, type SimulationResult, shrink, simulate } from '@paxakos/simulator';
import { UsageError, writeError } from '../command-error.ts';
import { failureText, passedText } from './failure-text.ts';
import type { ReplayTask } from './simulate-task.ts';
import { simulationOptionsOf } from './simulation-options-of.ts';

/**
 * Runs one seed, and prints a full report. Resolves to the exit code. The report contains no wall-clock times, so it is the same each time
 * the run is repeated.
 */
export async function runReplay(task: ReplayTask): Promise<number> {
  const { keep, seed, settings, shrinks } = task;
  const options = { ...(await simulationOptionsOf(settings)), seed, ...(keep === undefined ? {} : { keep }) };
  const result = await traced(options, task);
  if (keep !== undefined && result.faults.length < keep.length)
    throw new UsageError(
      `--keep is ${keep.join()}: the plan of seed ${seed} has no fault at some of these positions; omit --keep to list all`,
    );
  // If the transcript goes to standard output, everything else must go to standard error.
  const say = task.trace === '-' ? console.error : console.log;
  const { length } = result.transcript;
  say(result.passed ? passedText(result) : failureText(result, settings, length));
  if (shrinks && result.passed) say('  there is nothing to shrink, because the run passed');
  if (shrinks && !result.passed) {
    const shrunk = await shrink(options);
    say(`\nwith the fewest faults that were found:\n${failureText(shrunk, settings, length)}`);
  }
  return result.passed ? 0 : 1;
}

async function traced(options: SimulationOptions, { settings, trace }: ReplayTask): Promise<SimulationResult> {
  const out = trace === undefined ? undefined : openTrace(trace);
  try {
    return await simulate(out === undefined ? options : { ...options, onLine: (line) => out.write(`${line}\n`) });
  } catch (error) {
    if (error instanceof InvalidError) throw new UsageError(`--state is ${settings.state}: ${error.message}`);
    throw error;
  } finally {
    out?.close();
  }
}

interface Trace {
  write(text: string): void;
  close(): void;
}

function openTrace(path: string): Trace {
  if (path === '-') return { write: (text) => process.stdout.write(text), close: () => {} };
  try {
    return fileTrace(path, openSync(path, 'w'));
  } catch (error) {
    throw new UsageError(
      `--trace is ${path}, which cannot be written (${reasonOf(error)}): use a file that you can write to, or -`,
      {
        cause: error,
      },
    );
  }
}

/** Writes the trace to a file. A write error is thrown only by `close`, because the simulation would report it as a failure of the cluster. */
function fileTrace(path: string, file: number): Trace {
  let failure: unknown;
  return {
    write(text) {
      try {
        if (failure === undefined) writeFileSync(file, text);
      } catch (error) {
        failure = error;
      }
    },
    close() {
      closeSync(file);
      if (failure !== undefined) throw writeError(path, failure);
    },
  };
}
