// Goal: each ordinary mistake in a member definition or its module is refused at once, with its remedy. Method: real files.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { connect, defineMember, jsonCodec, loadMember, startNode } from '../src/index.ts';
import { member, state } from './bank.ts';

const bank = new URL('./bank.js', import.meta.url);

test('defineMember: refuses invalid parts', (t) => {
  for (const [parts, message] of [
    [undefined, /^options is undefined/],
    [{ state, querys: {} }, /querys/],
    [{ state: state.create() }, /^state is .*create and thaw/],
    [{ queries: {} }, /^state is missing/],
    [{ state, queries: { a: 1 } }, /^queries\.a is 1/],
    [{ state, queries: { a: async () => 1 } }, /^queries\.a is async/],
    [{ state, queries: { a: (_: unknown, b: number, c: number) => b + c } }, /^queries\.a takes several arguments/],
    [{ state, schemas: { pay: {} } }, /^schemas\.pay/],
    [{ authorize: true }, /^authorize is true/],
  ] as const)
    t.throws(() => defineMember(parts as never), { code: 'PAXAKOS_INVALID', message });
});

test('member: each entrance names a module that is missing, throws, or exports no definition', async (t) => {
  const folder = dataFolder(t);
  const module = (name: string, text: string): URL => {
    writeFileSync(join(folder, name), text);
    return pathToFileURL(join(folder, name));
  };
  const common = { id: 'a', members: ['a'], transport: 'memory:define-member' };
  const entrances = [
    (given: never) => startNode({ ...common, member: given }),
    (given: never) => connect({ ...common, id: 'client', member: given }),
  ];
  for (const [given, message] of [
    [join(folder, 'absent.js'), /absent\.js, which does not exist: correct the path/],
    [
      module('throws.mjs', 'throw new Error("no DATABASE_URL")'),
      /throws\.mjs, which cannot be loaded \(no DATABASE_URL\)/,
    ],
    [module('syntax.mjs', 'export const = 1'), /syntax\.mjs, which cannot be loaded/],
    [
      module('other.mjs', 'export const bank = 1'),
      /exports no member definition: write export const member = defineMember/,
    ],
    [module('plain.mjs', 'export const member = { state: {} }'), /exports no member definition/],
    [process.argv[1], /is the program: define the member in a module of its own/],
    [{ state }, /pass the result of defineMember\(\)/],
    ['data:text/javascript,1', /pass the result of defineMember\(\), or its file/],
  ] as const)
    for (const start of entrances) await t.throwsAsync(start(given as never), { code: 'PAXAKOS_INVALID', message });
});

test('loadMember: takes a default export, and the exports of CommonJS', async (t) => {
  const folder = dataFolder(t);
  writeFileSync(join(folder, 'default.mjs'), `export { member as default } from '${bank.href}';`);
  Reflect.set(globalThis, 'paxakosTestMember', member);
  writeFileSync(join(folder, 'common.cjs'), 'Object.assign(module.exports, { member: paxakosTestMember });');
  for (const file of [bank, bank.href, join(folder, 'default.mjs'), join(folder, 'common.cjs')])
    t.is<unknown, unknown>((await loadMember(file)).definition, member);
});

test('startNode: refuses an option that the definition sets differently', async (t) => {
  const secured = defineMember({
    state,
    codec: jsonCodec,
    transport: 'memory:x',
    maps: { m: true },
    authorize: () => false,
  });
  for (const [option, more] of [
    ['state', { state: { ...state } }],
    ['codec', { codec: { ...jsonCodec } }],
    ['transport', { transport: 'memory:y' }],
    ['maps.m', { maps: { m: false } }],
    ['authorize', { features: { clients: { authorize: () => true } } }],
  ] as const) {
    const error = await t.throwsAsync(startNode({ id: 'a', members: ['a'], member: secured, ...more } as never));
    t.like(error, { option, message: `${option} is also set in defineMember(): remove one of the two` });
  }
});
