// Goal: a million keys go out and in again, equal, and the command's memory and the cost of a key hardly depend on their number. Method: the
// same round trip with 100,000 keys and with a million. The member runs in this process, and each command reports its own use at its exit.
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { startReplica } from 'paxakos';
import { ran } from '../run-command.ts';

const report = `process.on('exit', () => {
  const { user, system } = process.cpuUsage();
  const [, peakKib = process.resourceUsage().maxRSS] = /VmHWM:\\s*(\\d+)/.exec(status()) ?? [];
  console.error(JSON.stringify({ us: user + system, mib: peakKib / 1024 }));
});
// On Linux, maxRSS includes the memory of the parent at the fork.
const status = () => (process.platform === 'linux' ? require('node:fs').readFileSync('/proc/self/status', 'utf8') : '');`;

/** The lines are in the order of an export. */
function writeKeys(path: string, count: number): void {
  for (let from = 0; from < count; from += 10_000) {
    const lines = Array.from({ length: 10_000 }, (_, at) => {
      const number = `${from + at}`.padStart(7, '0');
      const value = at % 10 === 0 ? { $bytes: btoa(number) } : { url: `https://example.com/${number}`, visits: at };
      return `${JSON.stringify({ key: `link/${number}`, value, ...(at % 4 === 0 && { expiresInMs: 8.64e8 }) })}\n`;
    });
    appendFileSync(path, lines.join(''));
  }
}

async function roundTrip(t: ExecutionContext, count: number) {
  const folder = dataFolder(t);
  const [data, given, exported, again, reporter] = ['data', 'given', 'exported', 'again', 'report.cjs'].map((name) =>
    join(folder, name),
  ) as [string, string, string, string, string];
  writeFileSync(reporter, report);
  writeKeys(given, count);
  const replica = await startReplica({ storage: data, maps: { from: true, to: true }, logger: false });
  t.teardown(() => replica.stop());
  await replica.maps.setLimits({ keysMax: 4_000_000, bytesMax: 2 ** 30 });
  // The heap is smaller than the file of a million keys. The young generation needs a limit too: in a long run, Node.js 26 lets it outgrow
  // the room in so small an old one, and from then on makes each collection a full one.
  const through = [process.execPath, '--max-old-space-size=48', '--max-semi-space-size=4', '--require', reporter];
  const measured = async (...args: string[]) => {
    const [before, beganAt] = [process.cpuUsage(), performance.now()];
    const { code, err } = await ran(t, ['map', ...args, '--data', data, '--timeout', '2m'], { through });
    t.is(code, 0, err);
    const { us, mib } = JSON.parse(err.trimEnd().split('\n').at(-1) as string);
    const { user, system } = process.cpuUsage(before);
    const cost = { usPerKey: (us + user + system) / count, mib, seconds: (performance.now() - beganAt) / 1_000 };
    t.log(`${args[0]} of ${count} keys: ${JSON.stringify(cost, (_, each) => each.toFixed?.(1) ?? each)}`);
    return cost;
  };
  await measured('import', 'from', given);
  const costs = {
    export: await measured('export', 'from', exported),
    import: await measured('import', 'to', exported),
  };
  await measured('export', 'to', again);
  const times = /(?<="expiresInMs":86)\d{7}(,"expiresAt":"[^"]+")?/g;
  const withoutTimes = (path: string): string => readFileSync(path, 'utf8').replace(times, '');
  for (const path of [exported, again]) t.true(withoutTimes(path) === withoutTimes(given));
  await replica.stop();
  return costs;
}

test('map export and import: a million keys come back equal, in bounded memory, at most twice as costly per key', async (t) => {
  t.timeout(20 * 60_000);
  const few = await roundTrip(t, 100_000);
  const many = await roundTrip(t, 1_000_000);
  for (const command of ['export', 'import'] as const) {
    t.true(many[command].usPerKey <= 2 * few[command].usPerKey, command);
    t.true(many[command].mib <= few[command].mib + 64, command);
  }
});
