// Goal: no result depends on the texts of the errors of Node.js, or on the call sites of V8. Method: programs that change these parts first.
import { ApplicationFolder, dataFolder } from '@paxakos/testing';
import test from 'ava';

const paxakos = new URL('../../src/index.js', import.meta.url).href;

test('if Node.js rewords the error of a missing package, the package of the application is still found', (t) => {
  const app = new ApplicationFolder(t, []);
  const transport =
    'export const transportFromUrl = () => ({ frameBytesMax: 77777, open() {}, send() {}, close() {} });';
  app.install('paxakos-transport-pigeon', { main: 'index.js' }, { 'index.js': transport });
  app.link('@paxakos/core');
  const hook = `export const resolve = (name, context, next) =>
    next(name, context).catch(({ code }) => Promise.reject(Object.assign(new Error('it is absent'), { code })));`;
  const output = app.run(`
    import { register } from 'node:module';
    import * as core from '@paxakos/core/connect';
    import { connectTransport } from '${paxakos}';
    register('data:text/javascript,' + encodeURIComponent(${JSON.stringify(hook)}));
    const calls = [connectTransport('pigeon://loft'), connectTransport('owl://barn'), core.connectTransport('owl://barn')];
    console.log(String((await Promise.allSettled(calls)).map(({ value, reason }) => value?.frameBytesMax ?? reason.code)));`);
  t.is(output, '77777,PAXAKOS_INVALID,PAXAKOS_INVALID');
});

test('without call sites, a replica opens the state that it has stored with them, and the other way round', (t) => {
  const app = new ApplicationFolder(t, []);
  const program = `
    const { defineMember, startReplica } = await import('${paxakos}');
    const sum = (total = 0) => ({ entryTypes: ['add'], apply: () => (total += 1), freeze: () => total });
    const member = defineMember({ state: { create: () => sum(), thaw: sum } });
    const replica = await startReplica({ storage: ${JSON.stringify(dataFolder(t))}, member, logger: false });
    console.log(String(await (await replica.append({ id: crypto.randomUUID(), type: 'add' })).applied()));
    await replica.stop();`;
  const without = "Object.defineProperty(Error, 'prepareStackTrace', { get() {}, set() {} });";
  t.deepEqual(
    ['', without, ''].map((first) => app.run(first + program)),
    ['1', '2', '3'],
  );
});
