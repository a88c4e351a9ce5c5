// Goal: the usual loggers get each line as their message. Method: log through the real winston, NestJS and pino.
import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { ConsoleLogger, Logger, type LoggerService } from '@nestjs/common';
import { TestClock, until } from '@paxakos/testing';
import test from 'ava';
import { pino } from 'pino';
import winston from 'winston';
import { type LoggerOption, ProblemLog } from '../src/index.ts';

const levels = ['error', 'warn', 'info', 'debug'] as const;
const message = 'the lock "%s 100%d" is lost';
const err = new Error('the cause');

function logTo(logger: LoggerOption): void {
  const log = new ProblemLog(logger, new TestClock().view(), 'a');
  for (const level of levels) log.always(level, message, { code: 'lost', ...(level === 'error' && { err }) });
}

test('logger: winston, its children and its default logger get the message and the fields', async (t) => {
  const lines: object[] = [];
  const stream = new PassThrough().on('data', (line) => lines.push(JSON.parse(line)));
  const format = winston.format.combine(winston.format.splat(), winston.format.json());
  const options = () => ({ level: 'debug', format, transports: new winston.transports.Stream({ stream }) });
  winston.configure(options());
  const logger = winston.createLogger(options());
  for (const each of [logger, logger.child({ part: 'cluster' }), winston]) {
    logTo(each);
    await until('the lines', () => lines.length === levels.length);
    t.like(lines[0], { message, stack: err.stack });
    t.like(
      lines.splice(0),
      levels.map((level) => ({ level, message, node: 'a', code: 'lost' })),
    );
  }
});

test('logger: NestJS prints one line for each message, in the context of its logger', (t) => {
  const lines: unknown[] = [];
  class Recorder extends ConsoleLogger {
    protected override printMessages(messages: unknown[], context?: string, level?: string): void {
      lines.push([level, context, ...messages]);
    }
  }
  Logger.overrideLogger(new Recorder());
  for (const logger of [new Logger('Cluster'), new Recorder('Cluster')]) {
    logTo(logger);
    t.deepEqual(
      lines.splice(0),
      ['error', 'warn', 'log', 'debug'].map((level) => [level, 'Cluster', `[a] ${message}`]),
    );
  }
});

test('logger: an unknown logger that takes its first argument for text prints the message', (t) => {
  const lines: string[] = [];
  const write = (text: string) => lines.push(`> ${text}`);
  const logger: LoggerService = { log: write, warn: write, error: write };
  logTo(logger);
  t.deepEqual(lines, [`> [a] ${message}`, `> [a] ${message}`]);
});

test('logger: pino gets the fields first', (t) => {
  const lines: object[] = [];
  logTo(pino({ base: null, timestamp: false }, { write: (line) => void lines.push(JSON.parse(line)) }));
  t.like(lines[0], { err: { message: err.message } });
  t.deepEqual(lines[1], { level: 40, msg: message, node: 'a', code: 'lost' });
});

test('logger: gets the error of a trouble event itself', (t) => {
  const errors: unknown[] = [];
  const write = (fields: { readonly err?: unknown }) => void errors.push(fields.err);
  const log = new ProblemLog({ warn: write, error: write }, new TestClock().view(), 'a');
  log.trouble({ type: 'warning', reason: 'a job has failed', error: err });
  t.is(errors[0], err);
});

test('logger: a method that rejects leaves no unhandled rejection', async (t) => {
  const unhandled: unknown[] = [];
  process.on('unhandledRejection', (reason) => unhandled.push(reason));
  const reject = (): unknown => Promise.reject(err);
  logTo({ warn: reject, error: reject });
  await setImmediate();
  t.deepEqual(unhandled, []);
});
