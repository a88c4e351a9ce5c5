/**
 * The properties of the process that the member module may read while it loads. They are recorded for the member's worker thread, which would
 * otherwise lack them, or would see only the values that they have later.
 */
export interface ProcessContext {
  readonly argv: readonly string[];
  readonly execArgv: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  readonly cwd: string | undefined;
  /** The names of the global variables. */
  readonly globals: readonly string[];
}

/** The process context in which a member module was first loaded, and the time of the latest start that used the module. */
export interface ModuleLoad {
  readonly context: ProcessContext;
  readonly startedAt: number;
}

/** The first load of each member module, by its URL. Like the module cache of Node.js, this map never evicts an entry. */
export const moduleLoads: Map<string, ModuleLoad> = new Map();

export function currentProcessContext(): ProcessContext {
  const { argv, execArgv, env } = process;
  return {
    argv: [...argv],
    execArgv: [...execArgv],
    env: { ...env },
    cwd: workingDirectory(),
    globals: Object.keys(globalThis),
  };
}

function workingDirectory(): string | undefined {
  try {
    return process.cwd();
  } catch {
    // A deployment has deleted the working directory.
    return undefined;
  }
}
