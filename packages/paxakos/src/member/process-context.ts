/** What a module can read of its process, and what a thread lacks or gets too late. */
export interface ProcessContext {
  readonly argv: readonly string[];
  readonly execArgv: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  readonly cwd: string | undefined;
  /** The names of the global variables. */
  readonly globals: readonly string[];
}

/** The surroundings in which this process has evaluated a member module, and the time of the latest start with that module. */
export interface ModuleLoad {
  readonly context: ProcessContext;
  readonly startedAt: number;
}

/** By the URL of the module. Like the cache of Node.js, this never forgets one. */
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
    // A deployment has deleted it.
    return undefined;
  }
}
