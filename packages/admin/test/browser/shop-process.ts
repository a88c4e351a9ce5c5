// A sole member with failed jobs, a cron job and keys. Its handlers fail until the key "isFixed" exists, and record each success as a key.
import { once } from 'node:events';
import { memoryNetwork } from '@paxakos/core/memory';
import { startMember, token } from '../admin-cluster.ts';

const [kind = '', key = '', failedCount = '0'] = process.argv.slice(2);
const node = await startMember(
  { id: 'a', members: [{ id: 'a' }], transport: memoryNetwork().transport('a') },
  { port: 0, token },
);
process.on('disconnect', () => process.exit());
const { config } = node.maps;
const numbered = (prefix: string, length: number): string[] =>
  Array.from({ length }, (_, at) => `${prefix}${1_000 + at}`);

async function sendMail(run: { readonly key: string; readonly signal: AbortSignal }): Promise<void> {
  if (run.key === 'slow') await once(run.signal, 'abort');
  else if ((await config.get('isFixed')) === undefined) throw new Error('<b>no paper</b>\nin tray 2');
  await config.set(`sent/${run.key}`, true);
}
// A process that a busy machine has starved must not lose its runs.
void node.schedules.handle(kind, sendMail, { durationMs: 600_000 });
void node.schedules.run('<b>report</b>', '0 0 29 2 *', () => config.set('reported', true));
const keys = [key, ...numbered('order-', Number(failedCount) - 1)];
await Promise.all([
  ...[...keys, 'slow'].map((each) => node.schedules.plan(kind, each, { data: { to: '<i>ada</i>' } })),
  node.schedules.plan(kind, 'later', { at: new Date('8000-01-01') }),
  ...numbered('link/', 60).map((each) => config.set(each, { url: `https://example.com/${each}`, visits: 0 })),
  config.set(key, '<i>a\u202evalue</i>', { ttlMs: 36_000_000 }),
  config.set('logo', { png: new Uint8Array([1, 2, 3]) }),
]);
while ((await node.schedules.jobKinds())[0]?.failed !== keys.length)
  await new Promise((resolve) => setTimeout(resolve, 50));
process.send?.(node.admin.url);
