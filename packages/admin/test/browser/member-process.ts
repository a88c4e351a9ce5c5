// A member over Unix sockets, with one lock, election, schedule, group and map each. It sends the URL of its endpoint to its parent.
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { tcpTransport } from '@paxakos/transport-tcp';
import { startMember, token } from '../admin-cluster.ts';

const [id = '', folder = '', name = ''] = process.argv.slice(2);
const members = ['a', 'b', 'c'].map((each) => ({ id: each, address: `unix://${join(folder, each)}` }));
const node = await startMember({ id, members, transport: tcpTransport(), cluster: '<b>shop</b>' }, { port: 0, token });
process.on('disconnect', () => process.exit());
process.send?.(node.admin.url);

const ignore = (): void => {};
// A process that a busy machine has starved loses its lock, and must line up again.
async function keep(): Promise<void> {
  for (;;) await once((await node.locks.take(name, { label: `<b>${id}</b>` })).signal, 'abort');
}
keep().catch(ignore);
node.locks.take(`invoices/${id}`).catch(ignore);
node.elections.run('billing', ({ signal }) => once(signal, 'abort'), { value: { port: 8080 } }).catch(ignore);
async function sendDigest({ scheduledAt }: { readonly scheduledAt: Date }): Promise<void> {
  const tick = Number(scheduledAt) / 250;
  await sleep((tick % 4) * 40);
  if (tick % 7 === 0) throw new Error('<b>no paper</b>');
}
node.schedules.run('send-digest', 250, sendDigest).catch(ignore);
node.schedules.run('sync-stock', 1_000, () => new Promise(ignore)).catch(ignore);
node.schedules.run('nightly-report', '0 3 * * *', ignore).catch(ignore);
node.schedules.pause('nightly-report').catch(ignore);
node.schedules
  .handle('<b>mail</b>', ({ key }) =>
    key === 'slow' ? new Promise(ignore) : Promise.reject(new Error('<b>no paper</b>')),
  )
  .catch(ignore);
/** The call rejects until the member knows the releases of the others. */
const keepPaused = (): void => void node.schedules.pauseKind('sms').catch(() => setTimeout(keepPaused, 200));
// A second plan would wait for the run that never ends.
if (id === 'a') node.schedules.plan('<b>mail</b>', 'slow').catch(ignore);
node.schedules.plan('<b>mail</b>', `<i>banner ${id}</i>`).catch(ignore);
node.schedules.plan('expire', id, { at: new Date(0) }).catch(ignore);
if (id === 'a') keepPaused();
node.presence.join('api', '<i>a value</i>').catch(ignore);
const settings = {
  '<i>key</i>': '<b>a value</b>',
  banner: 'x'.repeat(5_000),
  limit: { perMinute: 600 },
  mode: 'live',
  on: true,
  zone: 'eu',
};
node.maps.config.setLimits({ keysMax: 100 }).catch(ignore);
for (const [key, value] of Object.entries(settings)) node.maps.config.set(key, value).catch(ignore);
