// Goal: `connect` logs the cause of each outage, also while it connects, and is silent while all is well.
import { memoryNetwork } from '@paxakos/core/memory';
import { freePort } from '@paxakos/servers';
import { ApplicationFolder, TestClock, TestDisk, until } from '@paxakos/testing';
import test from 'ava';
import { type Clock, connect, startNode, systemClock } from '../../src/index.ts';

function collectingLogger() {
  const lines: string[] = [];
  const note = (_: object, line: string): void => void lines.push(line);
  return { lines, logger: { warn: note, error: note } };
}

test('connect: over tcp, names a wrong port and a wrong cluster while it connects', async (t) => {
  const members = [{ id: 'a' }];
  const transport = `tcp://a@127.0.0.1:${await freePort()}`;
  await using _node = await startNode({ id: 'a', members, transport, storage: false, locks: true, logger: false });
  const port = await freePort();
  // The client's time passes faster. Its limit of 30 s would end the wait, so the clock stops after 9 s.
  const fastClock = (): Clock => {
    let now = 0;
    return {
      now: () => now,
      after: (ms, call) =>
        now > 9_000
          ? () => {}
          : systemClock.after(ms / 10, () => {
              now += ms;
              call();
            }),
    };
  };
  const mistakes = [
    [{ transport: `tcp://a@127.0.0.1:${port}` }, new RegExp(`no answer from "a" \\(.*${port}`)],
    [{ transport, cluster: 'other' }, /peer "a".*cluster/],
  ] as const;
  await Promise.all(
    mistakes.map(async ([options, cause]) => {
      const { lines, logger } = collectingLogger();
      const abort = new AbortController();
      const connecting = connect({ members, ...options, logger, clock: fastClock(), signal: abort.signal });
      await until(`${cause}`, () => lines.some((line) => cause.test(line)));
      abort.abort();
      await t.throwsAsync(connecting, { code: 'PAXAKOS_ABORTED' });
    }),
  );
});

test('connect: an idle client is silent during a rolling restart and its stop, and logs an outage and its end', async (t) => {
  const clock = new TestClock();
  const network = memoryNetwork({ clock: clock.view() });
  const members = ['a', 'b', 'c'].map((id) => ({ id }));
  const disks = new Map(members.map(({ id }) => [id, new TestDisk()]));
  const common = (id: string) => ({ id, members, transport: network.transport(id), clock: clock.view() });
  // Loading a package takes real time, during which the virtual clock must stand still.
  await Promise.all([import('@paxakos/client'), import('@paxakos/coordination')]);
  const start = (id: string) =>
    startNode({ ...common(id), storage: disks.get(id)?.storage(), locks: true, logger: false });
  const nodes = await Promise.all(members.map(({ id }) => start(id)));
  const { lines, logger } = collectingLogger();
  const client = await clock.run(connect({ ...common('w'), logger }));
  for (const [at, { id }] of members.entries()) {
    await clock.run<unknown>(nodes[at]?.stop() as Promise<unknown>);
    await clock.pass(1_000);
    nodes[at] = await start(id);
    await clock.pass(2_000);
  }
  t.deepEqual(lines, []);
  network.partition(['w']);
  await clock.until(() => lines.length === 1, 10_000);
  network.heal();
  await clock.until(() => lines.length === 2, 10_000);
  await clock.run(Promise.all([client, ...nodes].map((each) => each.stop())));
  t.regex(
    lines.join('\n'),
    /^no member of the cluster "paxakos" answers: no answer from "a".* Check that .*\na member serves this client again$/,
  );
});

test('connect: the checks of a client that nobody stops do not keep its process alive', (t) => {
  const program = `
    import { connect, startNode } from 'paxakos';
    const options = { members: ['a'], transport: 'memory:', maps: { config: true } };
    const node = await startNode({ id: 'a', ...options });
    const client = await connect(options);
    console.log((await client.maps.config.set('k', 1)).version);
    await node.stop();`;
  t.is(new ApplicationFolder(t).run(program), '1');
});
