import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { escapeText } from '@paxakos/settings';
import { CommandError } from '../command-error.ts';
import { type Line, lineBytesMax, linesOf } from '../lines-of.ts';
import type { CalculatorOperation, OperationType } from './calculator/calculator-operation.ts';
import { parseOperation } from './calculator/parse-operation.ts';

/** An operation, with the number of its line in the input. */
export type NumberedOperation = CalculatorOperation & { readonly line?: number };

/** Operations to append, in batches. */
export interface OperationSource {
  /** The number of operations, if it is known. */
  readonly total: number | undefined;
  /** `true` if the operations should be appended in this order. The order can still change if a node fails. */
  readonly inOrder: boolean;
  readonly batches: AsyncIterable<readonly NumberedOperation[]>;
}

const batchLength = 256;
const paceMs = 5;

/** Generates `total` random operations. */
export function generatedOperations(total: number, runId: string): OperationSource {
  async function* batches(): AsyncGenerator<readonly NumberedOperation[]> {
    for (let from = 1; from <= total; from += batchLength)
      yield batchOf(from, Math.min(batchLength, total - from + 1), runId);
  }
  return { total, inOrder: false, batches: batches() };
}

/** Generates one random operation every `paceMs` until `isOver` returns `true`. */
export function endlessOperations(isOver: () => boolean, runId: string): OperationSource {
  async function* batches(): AsyncGenerator<readonly NumberedOperation[]> {
    for (let from = 1; !isOver(); from += 1) {
      await sleep(paceMs);
      yield batchOf(from, 1, runId);
    }
  }
  return { total: undefined, inOrder: false, batches: batches() };
}

function batchOf(from: number, length: number, runId: string): readonly NumberedOperation[] {
  return Array.from({ length }, (_, index) => generated(`${runId}-${from + index}`));
}

/** Random operations have one of these types. Divisions are more frequent than multiplications, so that the value stays small. */
const weightedTypes: readonly OperationType[] = [
  'add',
  'add',
  'add',
  'sub',
  'sub',
  'sub',
  'mul',
  'mul',
  'div',
  'div',
  'div',
];

function generated(id: string): CalculatorOperation {
  const type = weightedTypes[Math.floor(Math.random() * weightedTypes.length)] ?? 'add';
  const isSum = type === 'add' || type === 'sub';
  const value = isSum ? Math.round(Math.random() * 100_000) / 100 : 2 + Math.floor(Math.random() * 8);
  return { id, type, value };
}

/**
 * Reads operations from a file, or from standard input if `path` is `-`. Reads only as fast as the operations are appended. If an operation
 * has no id, one is generated from its line number. Invalid lines are passed to `onInvalid`.
 */
export async function readOperations(
  path: string,
  runId: string,
  onInvalid: (line: number, reason: string) => void,
): Promise<OperationSource> {
  const isFile = path !== '-' && (await isRegular(path));
  const total = isFile ? await countLines(path) : undefined;
  const chunks = path === '-' ? process.stdin : chunksOf(path);
  async function* batches(): AsyncGenerator<readonly NumberedOperation[]> {
    let number = 0;
    for await (const lines of linesOf(chunks)) {
      const operations: NumberedOperation[] = [];
      for (const text of lines) {
        number += 1;
        if (isBlank(text)) continue;
        const line = number;
        const parsed =
          text === undefined
            ? { reason: `it is longer than ${lineBytesMax} bytes` }
            : parseOperation(text, () => `${runId}-${line}`);
        if ('operation' in parsed && parsed.operation !== undefined) operations.push({ ...parsed.operation, line });
        else onInvalid(line, parsed.reason ?? '');
      }
      yield operations;
    }
  }
  return { total, inOrder: true, batches: batches() };
}

const isBlank = (line: Line): boolean => line?.trim() === '';

async function isRegular(path: string): Promise<boolean> {
  const found = await stat(path).catch((cause: unknown) => {
    throw unreadable(path, cause);
  });
  if (found.isDirectory()) throw unreadable(path, { code: 'EISDIR' });
  return found.isFile();
}

async function* chunksOf(path: string): AsyncGenerator<Buffer> {
  try {
    yield* createReadStream(path) as AsyncIterable<Buffer>;
  } catch (cause) {
    throw unreadable(path, cause);
  }
}

function unreadable(path: string, cause: unknown): CommandError {
  const { code, message } = cause as Partial<NodeJS.ErrnoException>;
  return new CommandError(
    `--input: cannot read ${escapeText(path)}: ${code ?? message}; use a file that you can read, or -`,
    {
      cause,
    },
  );
}

async function countLines(path: string): Promise<number> {
  let count = 0;
  for await (const lines of linesOf(chunksOf(path))) count += lines.filter((line) => !isBlank(line)).length;
  return count;
}
