import { writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import type { Writable } from 'node:stream';
import { exitCodes, writeError } from '../command-error.ts';
import { say } from './output.ts';

/** The exit code that a shell reports for a program that SIGPIPE has ended, because the reader of its output has closed the pipe. */
const brokenPipeCode = 141;
/** These commands keep running if their standard output fails. */
const servers: readonly string[] = ['serve', 'dev', 'demo', 'node', 'run', 'guard'];

/** Makes each write to standard output complete, or else fail the command. `commandName` returns the command that runs. */
export function guardStandardStreams(commandName: () => string): void {
  completeWrites(process.stdout);
  process.stderr.on('error', () => {});
  let hasFailed = false;
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    const isReaderGone = error.code === 'EPIPE';
    if (!isReaderGone && !hasFailed) say(`paxakos: ${writeError('standard output', error).message}`);
    hasFailed ||= !isReaderGone;
    if (!servers.includes(commandName())) process.exit(isReaderGone ? brokenPipeCode : exitCodes.failed);
  });
  process.on('exit', (code) => {
    // `demo` keeps running after its standard output has failed, but must not exit with 0, because that output is its result.
    if (code === 0 && hasFailed && commandName() === 'demo') process.exitCode = exitCodes.failed;
  });
}

/** Makes each write to a file complete. Node.js makes one system call for a file, and ignores a partial write, for example on a full disk. */
function completeWrites(stream: Writable & { readonly fd: number }): void {
  if (stream instanceof Socket) return;
  stream._write = (chunk: Buffer, _encoding, done): void => {
    try {
      writeFileSync(stream.fd, chunk);
    } catch (error) {
      return done(error as Error);
    }
    done();
  };
}

/** Resolves once standard output has taken the bytes. After a failure, it stays pending, and `guardStandardStreams` ends the process. */
export function writeOutput(bytes: Uint8Array): Promise<void> {
  return new Promise((resolve) => process.stdout.write(bytes, (error) => error ?? resolve()));
}

/** Ends the process once its output is written, even if a module of the user has opened a connection or a timer. */
export function exitSoon(): void {
  const exit = (): unknown => process.stdout.write('', () => process.stderr.write('', () => process.exit()));
  setTimeout(exit, 1_000).unref();
}
