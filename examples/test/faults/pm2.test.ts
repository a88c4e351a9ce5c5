// Goal: a service with `startReplica` loses nothing under pm2. Method: the real pm2 in cluster mode, with a home of its own, under load.
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { freePort } from '@paxakos/servers';
import { livenessMs, until } from '@paxakos/testing';
import test from 'ava';
import { healthAt, ReplicaSite, replicaProgram } from './replica-site.ts';

const command = createRequire(import.meta.url).resolve('pm2/bin/pm2');

function signal(pid: number, name: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, name);
  } catch {
    return false;
  }
}

test('H100 pm2: a reload and scaling lose no request, tick or lock, and kills lose no write', async (t) => {
  const site = new ReplicaSite(t);
  const [port, home] = [await freePort(), join(site.folder, 'pm2')];
  // Without this file and these variables, pm2 asks the internet for its latest version.
  mkdirSync(home);
  writeFileSync(join(home, 'touch'), '');
  const quiet = { PM2_DISCRETE_MODE: 'true', PM2_DISABLE_VERSION_CHECK: 'true' };
  const env = { ...site.envOf({ storage: 'data' }), ...quiet, PM2_HOME: home, PORT: String(port) };
  const pm2 = (...args: string[]) =>
    promisify(execFile)(process.execPath, [command, ...args], { cwd: site.folder, env });
  const ended = new Set<number>();
  const running = (): number[] => {
    const pids = site.all('starts').map(({ pid }) => pid);
    for (const pid of pids) if (!signal(pid, 0)) ended.add(pid);
    return pids.filter((pid) => !ended.has(pid));
  };
  const untilReady = (count: number): Promise<void> =>
    until(`${count} processes`, () => {
      const ready = site.all('ready').map(({ pid }) => pid);
      const pids = running();
      return pids.length === count && pids.every((pid) => ready.includes(pid));
    });
  const kill = (pids: readonly number[]): void => {
    for (const pid of pids) signal(pid, 'SIGKILL');
    for (const pid of pids) ended.add(pid);
  };
  t.teardown(() => {
    const daemon = join(home, 'pm2.pid');
    kill([...(existsSync(daemon) ? [Number(readFileSync(daemon, 'utf8'))] : []), ...running()]);
  });

  const limits = ['--listen-timeout', `${livenessMs}`, '--kill-timeout', `${livenessMs}`];
  await pm2('start', replicaProgram, '--name', 'app', '-i', '3', '--wait-ready', ...limits);
  await untilReady(3);
  const first = running();
  let endLoad = site.load(() => port);
  for (const [count, ...args] of [
    ['3', 'reload', 'app'],
    ['5', 'scale', 'app', '5'],
    ['1', 'scale', 'app', '1'],
    ['3', 'scale', 'app', '3'],
  ]) {
    await site.nextTick();
    await pm2(...args);
    await untilReady(Number(count));
  }
  await site.nextTick();
  t.deepEqual(await endLoad(), []);
  t.false(running().some((pid) => first.includes(pid)));
  site.checkNothingLost();
  t.log(`${site.acknowledged.length} requests and ${site.all('tick').length} ticks before the kills`);

  const { host } = await healthAt(port);
  t.true(running().includes(host?.pid as number));
  for (const victims of [() => [host?.pid as number], running]) {
    endLoad = site.load(() => port);
    await site.write(port);
    kill(victims());
    await untilReady(3);
    // pm2 never answers a connection that it has passed to a dying process, so this does not wait for the loops.
    void endLoad();
  }
  await site.nextTick();
  await site.checkSafety(port);
  t.deepEqual(site.all('lost'), []);
});
