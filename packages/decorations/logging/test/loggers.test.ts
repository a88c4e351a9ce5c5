// Goal: the usual loggers get each line as their message. Method: log through the real winston, NestJS and pino.
import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { inspect } from 'node:util';
import { ConsoleLogger, Logger, type LoggerService } from '@nestjs/common';
import { TestClock, until } from '@paxakos/testing';
import test from 'ava';
import { pino } from 'pino';
import winston from 'winston';
import type { LoggerOption } from '../src/index.ts';
import { ProblemLog } from '../src/problem-log.ts';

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

test('logger: gets the stack of a thrown object that is no Error, but not its nested fields', (t) => {
  const errors: unknown[] = [];
  const write = (fields: { readonly err?: unknown }) => void errors.push(fields.err);
  const log = new ProblemLog({ warn: write, error: write }, new TestClock().view(), 'a');
  const shown = { message: err.message, stack: err.stack };
  log.trouble({ type: 'warning', reason: 'a job has failed', error: { ...shown, config: { token: 'hunter2' } } });
  t.deepEqual(errors, [shown]);
});

const response = { status: 402, config: { headers: { Authorization: 'Bearer hunter2' } } };

class PaymentError extends Error {
  readonly attempt = 3;

  constructor(cause: unknown) {
    super('the payment has failed');
    this.cause = cause;
  }
}

class ClientError extends Error {
  readonly #response = response;

  toJSON(): object {
    return this.#response;
  }
}

const circular = new PaymentError(undefined);
const thrownErrors: Record<string, Error> = {
  'a cause that is a field': new PaymentError(response),
  'the cause of a cause': new PaymentError(new Error('inner', { cause: response })),
  'the errors of an AggregateError': new AggregateError([response, new PaymentError(response)]),
  'a field of its own': Object.assign(new Error('refused'), { response, apiKey: 'hunter2' }),
  'a symbol': Object.assign(new Error('refused'), { [Symbol('response')]: response }),
  'an inherited field': Object.setPrototypeOf(new Error('refused'), Object.assign(new Error(''), { response })),
  toJSON: new ClientError('refused'),
  'a circular error': Object.assign(circular, { cause: circular, response }),
};

for (const [place, error] of Object.entries(thrownErrors))
  test(`H130: logger: gets no nested value of an Error from ${place}`, async (t) => {
    const lines: string[] = [];
    const stream = new PassThrough().on('data', (line) => lines.push(String(line)));
    const write = (fields: object) => void lines.push(inspect(fields, { depth: null, showHidden: true }));
    const loggers = [
      pino({}, { write: (line) => void lines.push(line) }),
      winston.createLogger({ transports: new winston.transports.Stream({ stream }) }),
      { warn: write, error: write },
    ];
    for (const logger of loggers)
      new ProblemLog(logger, new TestClock().view(), 'a').trouble({
        type: 'warning',
        reason: 'a job has failed',
        error,
      });
    await until('the lines', () => lines.length === loggers.length);
    for (const line of lines) t.notRegex(line, /hunter2/);
  });

test('logger: pino gets the class, the stack, the plain fields and the causes of an Error with nested values', (t) => {
  const lines: object[] = [];
  const logger = pino({}, { write: (line) => void lines.push(JSON.parse(line).err) });
  const error = Object.assign(new PaymentError(response), { errors: [response] });
  new ProblemLog(logger, new TestClock().view(), 'a').trouble({ type: 'warning', reason: 'a job has failed', error });
  t.like(lines[0], {
    type: 'PaymentError',
    message: error.message,
    stack: error.stack,
    attempt: 3,
    cause: { status: 402 },
    aggregateErrors: [{ status: 402 }],
  });
});

test('logger: each kind of logger gets the causes of an error in its message', async (t) => {
  const lines: string[] = [];
  const write = (...parts: unknown[]): void => void lines.push(String(parts.at(-1)));
  const stream = new PassThrough().on('data', (line) => write(JSON.parse(line).message));
  const loggers = [
    winston.createLogger({ transports: new winston.transports.Stream({ stream }) }),
    pino({}, { write: (line) => write(JSON.parse(line).msg) }),
    { table: write, group: write, warn: write, error: write },
    { log: write, verbose: write, warn: write, error: write },
    { warn: write, error: write },
  ];
  const refused = Object.assign(new Error('no\nroute'), { code: 'EHOSTUNREACH' });
  const error = new TypeError('fetch failed', { cause: new AggregateError([refused, 'a text']) });
  for (const logger of loggers)
    new ProblemLog(logger, new TestClock().view(), 'a').trouble({ type: 'warning', reason: 'fetch failed', error });
  await until('the lines', () => lines.length === loggers.length);
  for (const line of lines) t.regex(line, /fetch failed.* Cause: Error: no\\nroute \(EHOSTUNREACH\)\. Cause: a text$/);
});

test('logger: a cause appears once, survives a long message, and makes a repeated message new', (t) => {
  const lines: string[] = [];
  const write = (_fields: object, line: string): void => void lines.push(line);
  const log = new ProblemLog({ warn: write, error: write }, new TestClock().view(), 'a');
  const warn = (text: string, cause: unknown) =>
    log.limited('warn', text, { code: 'x', err: new Error('', { cause }) });
  const circular = new Error('round');
  circular.cause = circular;
  for (const cause of [circular, circular, { message: 'plain' }, Object.create(null)]) warn('failed', cause);
  warn('failed (quoted)', new Error('quoted'));
  t.deepEqual(
    lines.splice(0).map((line) => line.replace(/ \(repeated.*\)/, '')),
    ['failed. Cause: Error: round', 'failed. Cause: plain', 'failed. Cause: a value without a text', 'failed (quoted)'],
  );
  warn('x'.repeat(5_000), 'last');
  t.regex(lines[0] ?? '', /^x{1900,2000}…\. Cause: last$/);
});

test('logger: a method that rejects leaves no unhandled rejection', async (t) => {
  const unhandled: unknown[] = [];
  process.on('unhandledRejection', (reason) => unhandled.push(reason));
  const reject = (): unknown => Promise.reject(err);
  logTo({ warn: reject, error: reject });
  await setImmediate();
  t.deepEqual(unhandled, []);
});

test.serial(
  'H111 logger: the console gets the whole error of a job, with its stack and causes, as indented text',
  (t) => {
    const lines: string[] = [];
    const { warn } = console;
    console.warn = (_format: string, text: string) => void lines.push(...text.split('\n'));
    t.teardown(() => Object.assign(console, { warn }));
    const query = `select ${'column, '.repeat(600)}\npaxakos error [a] forged\u001b[2J - relation does not exist`;
    const error = new Error(query, { cause: Object.assign(new Error('refused'), { code: '42P01' }) });
    Object.assign(error.cause as Error, { cause: error });
    const log = new ProblemLog(undefined, new TestClock().view(), 'a');
    log.trouble({ type: 'warning', reason: 'a delay', error });
    t.is(lines.splice(0).length, 1);
    log.trouble({ type: 'warning', reason: 'a job has failed', error, isThrown: true });
    t.true(lines.slice(1).every((line) => line.startsWith('    ') && !line.includes('\u001b')));
    t.regex(
      lines.join('\n'),
      /(column, ){600}\n.*does not exist\n +at .*loggers.*Cause: Error: refused \(42P01\)\n +at /s,
    );
  },
);

test('logger: a flood on one topic gets 21 lines a minute, and hides no other topic', (t) => {
  const lines: string[] = [];
  const write = (_fields: object, line: string): void => void lines.push(line);
  const log = new ProblemLog({ warn: write, error: write }, new TestClock().view(), 'a');
  for (let key = 0; key < 200; key += 1)
    log.trouble({ type: 'warning', reason: `the job "k${key >> 1}" has failed`, topic: 'a job has failed' });
  t.is(lines.length, 21);
  t.regex(lines.at(-1) ?? '', /"k20"/);
  log.trouble({ type: 'lost', reason: 'a lock is lost' });
  t.regex(lines.at(-1) ?? '', /^a lock is lost/);
});
