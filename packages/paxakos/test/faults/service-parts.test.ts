// Goal: no process serves a directory without the `authorize`, the state or the map schemas of its service. Method: replicas and nodes on real directories.
import { dataFolder, until } from '@paxakos/testing';
import ava, { type ExecutionContext } from 'ava';
import { defineMember, type ReplicaOptions, startNode, startReplica } from '../../src/index.ts';
import { member as bank } from '../bank.ts';
import { authorize, member } from './guarded-member.ts';

// Side by side, the many threads of these tests would starve each other on a busy machine.
const test = ava.serial;

const maps = { config: true } as const;
const forbidden = { code: 'PAXAKOS_FORBIDDEN' };
const services = {
  'a member module': { member: new URL('./guarded-member.js', import.meta.url).href },
  'the option features': { features: { clients: { authorize } } },
};

async function start(t: ExecutionContext, storage: string, more: Partial<ReplicaOptions> = {}) {
  const replica = await startReplica<{ config: unknown }>({ storage, maps, logger: false, ...more } as never);
  t.teardown(() => replica.stop());
  return replica;
}

for (const [source, service] of Object.entries(services)) {
  test(`H106: a script does not host while the service restarts, whose authorize is in ${source}`, async (t) => {
    const storage = dataFolder(t);
    await (await start(t, storage, service)).stop();
    await t.throwsAsync(start(t, storage), { code: 'PAXAKOS_INVALID', message: /authorize.*canHost: false/ });
  });

  test(`H106: a script knows at once that it cannot host beside a service whose authorize is in ${source}`, async (t) => {
    const storage = dataFolder(t);
    const host = await start(t, storage, service);
    const script = await start(t, storage);
    t.like(await script.health(), { canHost: false, details: [{ code: 'unfit' }] });
    await host.stop();
    await start(t, storage, service);
    await t.throwsAsync(script.maps.config.get('secret'), forbidden);
  });

  test(`H106: a script that has founded the cluster leaves it to a service whose authorize is in ${source}`, async (t) => {
    const storage = dataFolder(t);
    const script = await start(t, storage);
    const host = await start(t, storage, service);
    await until('the service hosts', () => host.isHost);
    await t.throwsAsync(script.maps.config.get('secret'), forbidden);
  });
}

const checked = {
  config: { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value }) } },
} as const;
const modules = { state: new URL('../bank.js', import.meta.url).href, 'map schemas': defineMember({ maps: checked }) };

for (const [part, module] of Object.entries(modules)) {
  const service = { member: module, maps: {} };

  test(`H106: a script does not host without the ${part} of the service, which can drop its module on purpose`, async (t) => {
    const storage = dataFolder(t);
    const host = await start(t, storage, service);
    const script = await start(t, storage);
    t.like(await script.health(), { canHost: false, details: [{ code: 'unfit' }] });
    await script.stop();
    await host.stop();
    const message = new RegExp(`^member is missing, .* the ${part} .*canHost: false.*defineMember\\({}\\)`);
    await t.throwsAsync(start(t, storage), { code: 'PAXAKOS_INVALID', message });
    await (await start(t, storage, { member: defineMember({}) })).stop();
    t.true((await start(t, storage)).isHost);
  });
}

test('H106: a script needs the state of the service even if it has its authorize', async (t) => {
  const [storage, option] = [dataFolder(t), services['the option features']];
  await (await start(t, storage, { ...option, member: bank, maps: {} })).stop();
  await t.throwsAsync(start(t, storage, option), { message: /needs the state/ });
});

test('a service may move its schemas from the module to the options, and may drop a module that only names maps', async (t) => {
  for (const each of [checked, maps]) {
    const storage = dataFolder(t);
    await (await start(t, storage, { member: defineMember({ maps: each as never }), maps: {} })).stop();
    t.true((await start(t, storage, { maps: each })).isHost);
  }
});

test('a new member module may drop authorize', async (t) => {
  const storage = dataFolder(t);
  const old = await start(t, storage, { member });
  const next = await start(t, storage, { member: defineMember({ maps }) });
  await old.stop();
  t.is(await next.maps.config.get('secret'), undefined);
});

test('startNode: refuses a directory without the member module that has authorize, unless it serves no clients', async (t) => {
  const options = { id: 'a', members: ['a'], transport: 'memory:guarded', storage: dataFolder(t), maps };
  const refusal = { code: 'PAXAKOS_INVALID', message: /^member is missing, but .*authorize/ };
  await (await startNode({ ...options, member })).stop();
  await t.throwsAsync(startNode(options), refusal);
  await (await startNode({ ...options, features: { clients: false } })).stop();
  await t.throwsAsync(startNode(options), refusal);
});
