// Goal: the samples in the READMEs of the decorations do what the READMEs say. Method: run each sample as a separate program.
import { fileURLToPath } from 'node:url';
import { execute, withoutSlowness } from '@paxakos/testing';
import test from 'ava';
import { fewAtOnce } from './few-at-once.ts';

fewAtOnce(2);

/** Runs a sample and returns what it prints. */
async function run(name: string): Promise<string> {
  const path = fileURLToPath(new URL(`../../src/${name}.js`, import.meta.url));
  const { stdout } = await execute(process.execPath, [path]);
  return stdout;
}

test('autofill sample: fills the rounds before an entry', async (t) => {
  const stdout = await run('autofill');
  const [first, second] = stdout.trim().split('\n');
  t.is(first, 'committed in round 100, applied up to 1');
  t.is(second, '98 rounds filled, applied up to 100');
});

test('catch-up sample: repairs a node that fell too far behind', async (t) => {
  const stdout = await run('catch-up');
  t.regex(stdout, /the other nodes no longer have round 2\nc has a snapshot of round \d+\nc reads 100\n$/);
});

test('config-store sample: watches a value, and changes it only if nobody else has changed it', async (t) => {
  t.deepEqual((await run('config-store')).trim().split('\n'), ['b uses the limit 10', 'b uses the limit 20']);
});

test('cron-leader sample: one node runs the job, and another one takes over when it stops', async (t) => {
  t.regex(await run('cron-leader'), /^([abc]) runs the job, and stops\n(?!\1)[abc] has taken over\n$/);
});

test('delegation sample: appends on a follower without causing a leader change', async (t) => {
  const stdout = await run('delegation');
  t.is(stdout.trim(), 'the sum is 3 after round 2; a is leading');
});

test('ensure-leadership sample: a leader emerges without any appends, and another node takes over when it stops', async (t) => {
  const stdout = await run('ensure-leadership');
  t.is(stdout.trim(), 'two leaders, one after the other: true');
});

test('heartbeats sample: reports when a node is cut off and when it reconnects', async (t) => {
  const stdout = await run('heartbeats');
  t.deepEqual(stdout.trim().split('\n'), ['c is cut off', 'c is back']);
});

test('leaser sample: two nodes hold the lease in turn, and a third one times out', async (t) => {
  const stdout = await run('leaser');
  t.deepEqual(stdout.trim().split('\n'), [
    'a writes',
    'b writes, and still holds the lease: true',
    'c: PAXAKOS_LEASE_TIMEOUT',
  ]);
});

test('read-levels sample: reads the last append on other nodes, and reports the level of a read', async (t) => {
  t.is(await run('read-levels'), 'b reads 5\nc reads 5\nb got a stale read\n');
});

test('retry-with-ticket sample: a repeated append takes effect once, and returns the first outcome', async (t) => {
  t.is(await run('retry-with-ticket'), 'the outcome is 100\nthe balance is 100\n');
});

test('lock sample: two nodes write the report, one after the other', async (t) => {
  const lines = (await run('lock')).trim().split('\n');
  t.deepEqual(lines.sort(), ['a writes the report', 'b writes the report']);
});

test('master-leases sample: only the leader reads from memory', async (t) => {
  const stdout = await run('master-leases');
  t.deepEqual(stdout.trim().split('\n'), ['a reads 1 from memory', 'b: PAXAKOS_NO_LEASE']);
});

test('releaser sample: clears the lease of a node that is cut off, and another node takes it', async (t) => {
  const stdout = await run('releaser');
  t.deepEqual(stdout.trim().split('\n'), ['b holds the lease, with a greater token: true', 'cleared 1 time']);
});

test('track-leadership sample: prints which node leads which rounds', async (t) => {
  const stdout = await run('track-leadership');
  const lines = stdout.trim().split('\n');
  t.true(lines.includes('the leader, as seen by c: a'), stdout);
  t.deepEqual(lines.slice(-2), ['a leads 1 to 1', 'b leads 2 to …']);
});

test('verify sample: finds and repairs a corrupted state', async (t) => {
  const stdout = await run('verify');
  t.regex(stdout, /^c went wrong in one of the rounds 11 to 20\na majority confirms c's state: true\nc reads (20)\n$/);
});

test('leadership sample: the leader hands its leadership to the chosen node', async (t) => {
  t.is((await run('leadership')).trim(), 'b leads now');
});

test('logging sample: logs the discarded state', async (t) => {
  const { stderr } = await execute(process.execPath, [fileURLToPath(new URL('../../src/logging.js', import.meta.url))]);
  t.regex(withoutSlowness(stderr), /^paxakos error \[a\] this node has discarded its state after round 0: a drill/);
});

test('metrics sample: a scrape shows the majority', async (t) => {
  t.is(await run('metrics'), 'paxakos_has_majority{node_id="a"} 1\n');
});

test('tracing sample: a lock has two spans', async (t) => {
  t.is(await run('tracing'), 'paxakos.lock.take, paxakos.lock\n');
});

test('schemas sample: a member refuses the malformed entry of a client, and keeps its state', async (t) => {
  t.regex(await run('schemas'), /entry of type "tag" is refused by its schema: name: .*\ntags: 1\n$/);
});

test('admin sample: the endpoint lists the lock', async (t) => {
  t.like(JSON.parse(await run('admin')), { locks: [{ name: 'report', holders: [{ node: 'a' }] }], isStale: false });
});
