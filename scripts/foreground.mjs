// Runs a program as if the user had started it directly: it gets the same signals, and its exit code is returned.
import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname } from 'node:path';

/**
 * Runs a program. Resolves to its exit code, or to 128 plus the number of the signal that ended it.
 *
 * If a signal reaches only this process, it is passed to the program. npm can send the same signal several times, but the program gets it
 * once. Ctrl-C in a terminal is not passed on, because the terminal also sends it to the program directly.
 */
export function runForeground(command, args, { cwd, env, stdio = 'inherit' }) {
  return new Promise((done, fail) => {
    const child = spawn(command, args, { cwd, env, stdio });
    const lastAt = new Map();
    const pass = (signal) => {
      const now = performance.now();
      const isCopy = now - (lastAt.get(signal) ?? Number.NEGATIVE_INFINITY) < 300;
      lastAt.set(signal, now);
      if (isCopy || (signal === 'SIGINT' && isTerminalForeground())) return;
      child.kill(signal);
    };
    const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];
    for (const signal of signals) process.on(signal, pass);
    // If the parent process is killed, `process.ppid` changes, and the program must end.
    const parent = process.ppid;
    const watch = setInterval(() => process.ppid === parent || child.kill('SIGTERM'), 1_000);
    child.on('error', fail);
    child.on('exit', (code, signal) => {
      clearInterval(watch);
      for (const name of signals) process.off(name, pass);
      done(code ?? 128 + (constants.signals[signal] ?? 0));
    });
  });
}

/** Does the same, but writes all output into the file `log`. */
export async function runLogged(command, args, { cwd, env, log }) {
  mkdirSync(dirname(log), { recursive: true });
  const output = openSync(log, 'w');
  try {
    return await runForeground(command, args, { cwd, env, stdio: ['ignore', output, output] });
  } finally {
    closeSync(output);
  }
}

/** Returns a signal that aborts if this process is told to end. Its reason is the usual exit code. */
export function interruptionSignal() {
  const interruption = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.once(signal, () => interruption.abort(128 + constants.signals[signal]));
  return interruption.signal;
}

/** Returns true if Ctrl-C in a terminal reaches this process and its children. */
function isTerminalForeground() {
  try {
    const fields = readFileSync('/proc/self/stat', 'utf8')
      .replace(/^.*\) /s, '')
      .split(' ');
    return fields[2] === fields[5]; // its process group, and the foreground group of its terminal
  } catch {
    return process.stdin.isTTY === true;
  }
}
