// Goal: `startNode` logs to the logger of the program, and `paxakos` exports the errors that programs catch.
import { freePort } from '@paxakos/servers';
import { ApplicationFolder, withoutSlowness } from '@paxakos/testing';
import test from 'ava';
import { connectTransport, isPaxakosError, LeaseTimeoutError, MapConflictError, startNode } from '../../src/index.ts';

const members = [{ id: 'a' }];

test('startNode: needs storage on a real bus, and false asks for memory', async (t) => {
  const warnings: [object, string][] = [];
  const logger = {
    warn: (...line: [object, string]) => void (withoutSlowness(line[1]) && warnings.push(line)),
    error: () => t.fail(),
  };
  const start = async (more: object) =>
    startNode({ id: 'a', members, locks: true, transport: `tcp://a@127.0.0.1:${await freePort()}`, logger, ...more });
  const quiet = [
    { storage: false },
    { transport: 'memory:quiet' },
    { transport: await connectTransport('memory:object') },
  ];
  for (const options of quiet) {
    await using node = await start(options);
    await node.locks.using('x', () => {});
    t.deepEqual((await node.health()).problems.filter(withoutSlowness), []);
  }
  t.deepEqual(warnings, []);
  await t.throwsAsync(start({ storage: process.env['PAXAKOS_TEST_UNSET'] }), {
    code: 'PAXAKOS_INVALID',
    message: /^storage is missing.*storage: 'data\/a'.*storage: false/,
  });
});

test('startNode: logs to standard error by default, and nothing with logger: false', (t) => {
  const program = (logger: string) => `
    import { startNode } from 'paxakos';
    process.stderr.write = (text) => console.log('stderr:', text.trim());
    const node = await startNode({ id: 'a', members: [{ id: 'a' }], transport: 'memory:', locks: true, logger: ${logger} });
    await node.locks.using('x', () => {});
    await node.eject('a drill');
    await node.stop();`;
  const application = new ApplicationFolder(t);
  t.regex(
    withoutSlowness(application.run(program('undefined'))).trimEnd(),
    /^stderr: paxakos error \[a\] .*a drill[^\n]*$/,
  );
  t.is(application.run(program('false')), '');
});

test('paxakos: exports the errors of locks and maps as classes', async (t) => {
  await using node = await startNode({ id: 'a', members, transport: 'memory:errors', locks: true, maps: { m: true } });
  await using _held = await node.locks.take('x');
  const error = await t.throwsAsync(node.locks.take('x', { waitMs: 0 }), { instanceOf: LeaseTimeoutError });
  t.is(isPaxakosError(error, 'PAXAKOS_LEASE_TIMEOUT') && error.lease, 'x');
  await t.throwsAsync(node.maps.m.set('k', 1, { if: 5 }), { instanceOf: MapConflictError });
});
