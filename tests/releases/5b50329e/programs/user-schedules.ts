import { type MapsOptions, startReplica } from 'paxakos';

const maps: MapsOptions<{ digests: string }> = { digests: true };
const replica = await startReplica({ storage: 'digest-data', maps, schedules: true, stopOnSignals: true });
const active = new Map<string, AbortController>();

// Ends the user's former schedule, and runs the new one.
async function update(user: string, cron?: string): Promise<void> {
  active.get(user)?.abort();
  active.delete(user);
  if (cron === undefined) return;
  const stop = new AbortController();
  active.set(user, stop);

  const name = `digest/${user}`;
  const send = () => console.log(`sends the digest of ${user}`);
  await replica.schedules.run(name, cron, send, { signal: stop.signal }).catch((error) => {
    console.error(`${user} gets no digest: ${error.message}`);
    if (!stop.signal.aborted) active.delete(user);
  });
  // The user was deleted, so remove the schedule. Only the last process that leaves it succeeds: ignore the error.
  if (!active.has(user)) await replica.schedules.remove(name).catch(() => {});
}

// Receives all users at the start, and again if the watch has missed changes.
function onReset(users: readonly { key: string; value: string }[]): void {
  for (const user of active.keys()) void update(user);
  for (const { key, value } of users) void update(key, value);
}
for await (const { key, value } of replica.maps.digests.watch({ prefix: '' }, { onReset })) void update(key, value);
