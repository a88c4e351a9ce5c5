import { randomBytes } from 'node:crypto';
import { CommandError, UsageError } from '../command-error.ts';
import { dieOf, onSignals } from '../terminal/die-of-signal.ts';
import { AcknowledgedOperations } from './acknowledged-operations.ts';
import type { BusSetting } from './bus-setting.ts';
import { DataDirectory } from './data-directory.ts';
import { Demo, type DemoWork } from './demo.ts';
import { lockDirectory } from './demo-lock.ts';
import { type DemoView, printable } from './demo-view.ts';
import { PlainView } from './plain-view.ts';
import { TerminalView } from './terminal-view.ts';
import { unusableData } from './unusable-data.ts';

/** The options of `runDemo`. */
export interface DemoOptions extends DemoWork {
  /** The data directory. */
  readonly data: string;
  /** The bus between the nodes. */
  readonly bus: BusSetting;
  /** If true, exits after printing the result. */
  readonly once: boolean;
  /** If true, a dead leader is detected sooner. */
  readonly isFast: boolean;
  /** If true, first deletes the data of earlier runs. */
  readonly fresh: boolean;
}

/**
 * Runs the demonstration. When all its processes have ended, resolves to the exit code:
 *
 * - 0 if the states pass the check.
 * - 1 if they do not, or if an error has occurred.
 * - 2 if the command line is invalid.
 * - 128 plus the signal number if a signal ends the run before there is a result.
 */
export async function runDemo(options: DemoOptions): Promise<number> {
  const view = viewFor(process.stderr);
  try {
    const directory = new DataDirectory(options.data);
    await options.bus.check(directory);
    await using _ = await orUnusable(options, lockDirectory(directory));
    if (options.fresh) await orUnusable(options, directory.clear());
    return await runIn(directory, options, view);
  } catch (error) {
    view.close();
    console.error(error instanceof CommandError ? `paxakos demo: ${printable(error.message)}` : error);
    return error instanceof UsageError ? 2 : 1;
  }
}

async function runIn(directory: DataDirectory, options: DemoOptions, view: DemoView): Promise<number> {
  const acknowledgedOperations = await orUnusable(options, AcknowledgedOperations.open(directory.journalPath));
  const demo = new Demo({
    directory,
    bus: options.bus,
    isFast: options.isFast,
    hasPage: !options.once,
    acknowledgedOperations,
    view,
    runId: randomBytes(4).toString('hex'),
  });
  const interrupted = Promise.withResolvers<NodeJS.Signals>();
  let signals = 0;
  using _ = onSignals((signal) => {
    signals += 1;
    if (signals > 1) {
      demo.kill();
      process.exit(dieOf(signal));
    }
    view.event(`${signal}: stopping; a second signal stops immediately`);
    interrupted.resolve(signal);
  });
  const onExit = (): void => demo.kill();
  process.on('exit', onExit);
  try {
    const signal = await Promise.race([work(demo, options, interrupted.promise), interrupted.promise]);
    await demo.stop();
    view.close();
    if (demo.hasPassed !== undefined) return demo.hasPassed ? 0 : 1;
    return signal === undefined ? 1 : dieOf(signal);
  } finally {
    demo.kill();
    await acknowledgedOperations.close();
    process.off('exit', onExit);
  }
}

function orUnusable<T>({ data }: DemoOptions, work: Promise<T>): Promise<T> {
  return work.catch((error: unknown) => {
    throw unusableData(data, error);
  });
}

async function work(demo: Demo, options: DemoOptions, interrupted: Promise<NodeJS.Signals>) {
  const result = await demo.run(options);
  if (options.once) {
    await demo.stop();
    demo.print(result);
    return undefined;
  }
  demo.print(result);
  demo.stayUp();
  return await Promise.race([interrupted, demo.broken]);
}

function viewFor(out: NodeJS.WriteStream): DemoView {
  return out.isTTY && process.env.CI === undefined && process.env.TERM !== 'dumb'
    ? new TerminalView(out)
    : new PlainView(out);
}
