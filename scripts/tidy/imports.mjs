// Rules about what each module may import, and which global names it must not use. STYLE.md explains them.
// `biome.json` has the rules that need only a list of package names.
import { fileRule, isScript, isSource, packageOf } from './rule.mjs';
import { importsOf, mentionsOf, resolveRelative } from './source.mjs';

const core = 'packages/core/src/';
/** Returns the module of core that contains a file, such as `protocol`. Returns '' for the main entry point. */
const moduleOf = (path) =>
  path.startsWith(core) ? (/^(\w[\w-]*)\//.exec(path.slice(core.length))?.[1] ?? '') : undefined;
const isIn =
  (...modules) =>
  (path) =>
    isSource(path) && modules.includes(moduleOf(path));
const isDecoration = (path) => isSource(path) && path.startsWith('packages/decorations/');
const isOf = (name) => (path) => isSource(path) && path.startsWith(`packages/${name}/`);

const isRelative = (specifier) => specifier.startsWith('.');
/** Our packages may import the internal entry point of each package that they may import. */
const packageEntryOf = (specifier) => specifier.replace(/(?<!@paxakos\/core)\/internal$/, '');
const isOurs = (specifier) => /^(@paxakos\/|paxakos(\/|$))/.test(specifier);

/** Creates a rule about imports. `refuses({ path, specifier, isType, target })` returns true if an import is not allowed. */
function importRule({ title, where, refuses, bad, good = [] }) {
  const check = (path, text) =>
    importsOf(path, text).flatMap(({ specifier, isType, line }) => {
      const target = isRelative(specifier) ? resolveRelative(path, specifier) : undefined;
      return refuses({ path, specifier: packageEntryOf(specifier), isType, target })
        ? [`:${line}: imports ${specifier}${isType ? ' (types)' : ''}`]
        : [];
    });
  return fileRule({ title, where, check, bad, good });
}

/**
 * Creates a rule for a module of core. The module may import its own files, the modules in `values`, and types from the modules in
 * `types`, and single `files` of others. It must not import any package.
 */
function coreRule(module, { values = [], types = [], files = [] }) {
  const may = [module, ...values];
  const extra = types.length > 0 ? ` and types of ${types.join(', ')}` : '';
  return importRule({
    title: `core/${module} imports only from ${may.join(', ')}${extra}`,
    where: isIn(module),
    refuses: ({ target, isType }) => {
      const from = target === undefined ? undefined : moduleOf(target);
      return !may.includes(from) && !files.includes(target) && !(isType && types.includes(from));
    },
    bad: [
      [`${core}${module}/a.ts`, "import { b } from '../elsewhere/b.ts';"],
      [`${core}${module}/a.ts`, "import type { b } from '../index.ts';"],
      [`${core}${module}/a.ts`, "export { b } from 'some-package';"],
      [`${core}${module}/a.ts`, "const b = await import('../../../paxakos/src/b.ts');"],
      ...types.map((type) => [`${core}${module}/a.ts`, `import { b } from '../${type}/b.ts';`]),
    ],
    good: [
      [`${core}${module}/a.ts`, "import { b } from './b.ts';"],
      ...values.map((value) => [`${core}${module}/a.ts`, `import { b } from '../${value}/index.ts';`]),
      ...types.map((type) => [`${core}${module}/a.ts`, `import type { b } from '../${type}/b.ts';`]),
    ],
  });
}

/** Creates a rule about global names that a module must not use. */
function nameRule({ title, where, names, bad, good = [] }) {
  const check = (path, text) =>
    mentionsOf(path, text).flatMap(({ name, line }) => (names.includes(name) ? [`:${line}: mentions ${name}`] : []));
  return fileRule({ title, where, check, bad, good });
}

/**
 * In this file, the simulator waits until all pending promises have settled. Only a timer function can do that. The file does not measure
 * time.
 */
const eventLoopTurn = 'packages/simulator/src/engine/event-loop-turn.ts';

/** The entry points that plugins may import. They contain types, errors, and code that plugins share. */
const pluginEntryPoints = [
  '@paxakos/core/contracts',
  '@paxakos/core/plugin-kit',
  '@paxakos/core/internal',
  '@paxakos/settings',
  '@paxakos/errors',
  '@paxakos/requests',
];

/** The sources that must keep working under the fake timers of a user's test. `platform` gives them the real functions. */
const isUnderFakeTimers = (path) =>
  isSource(path) &&
  !isIn('platform')(path) &&
  /^packages\/(core|client|link|coordination|decorations|requests|schedules|storage-fs|transport-tcp)\//.test(path);

/** The only file of `paxakos` that may import an optional package. It handles the case that the package is missing. */
const packageLoader = 'packages/paxakos/src/bus/load-package.ts';

/** Every package imports this AVA configuration, although it is outside the package. */
const sharedConfiguration = 'ava.base.js';

const timers = ['setTimeout', 'setInterval', 'setImmediate', 'clearTimeout', 'clearInterval', 'clearImmediate'];
const ambient = ['Date', 'Math.random', 'performance', 'crypto', ...timers];

const coordination = 'packages/coordination/src/';
const folderOf = (path) => /^([\w-]+)\//.exec(path.slice(coordination.length))?.[1];
/** The layers of coordination. Every other folder is a recipe, in layer 4. */
const layers = { state: 0, shared: 1, locks: 2, maps: 2, recipe: 3, 'application-state': 3, connect: 5 };
const layerOf = (folder) => folder && (layers[folder] ?? 4);

/** Within `state` and `maps`, a folder imports only from folders with a lower number. */
const innerLayers = {
  state: { entries: 0, items: 1, jobs: 1, table: 2, combined: 3 },
  maps: { wire: 0, schemas: 0, expiry: 0, cache: 1, calls: 1, transactions: 2, watches: 2, member: 3, remote: 3 },
};
const innerFolderOf = (path = '') =>
  /^packages\/coordination\/src\/(state|maps)\/([\w-]+)\//.exec(path)?.slice(1) ?? [];

export const importRules = [
  coreRule('contracts', {}),
  coreRule('protocol', { types: ['contracts'] }),
  coreRule('memory', { values: ['contracts', 'platform', 'plugin-kit', 'internal'] }),
  coreRule('connect', { values: ['contracts', 'memory', 'plugin-kit', 'internal'] }),
  coreRule('bytes', { values: ['contracts', 'platform'] }),
  coreRule('values', { values: ['contracts', 'bytes'] }),
  coreRule('plugin-kit', { values: ['contracts', 'bytes', 'platform'] }),
  // The protocol imports no values, so the queue that it shares with the transports lies there.
  coreRule('internal', {
    values: ['contracts', 'bytes', 'platform', 'plugin-kit'],
    files: [`${core}protocol/collections/fifo.ts`, `${core}values/value-copy.ts`],
  }),
  coreRule('formats', {
    values: ['contracts', 'bytes', 'values', 'plugin-kit', 'internal', 'protocol'],
  }),
  coreRule('communicator', { values: ['contracts', 'bytes', 'formats', 'platform', 'plugin-kit', 'internal'] }),
  coreRule('platform', { values: ['contracts'] }),
  coreRule('node', {
    values: [
      'contracts',
      'bytes',
      'values',
      'formats',
      'protocol',
      'communicator',
      'platform',
      'plugin-kit',
      'internal',
    ],
  }),
  importRule({
    title:
      'a folder of coordination imports only from lower layers, and a recipe only what the package exports for recipes',
    where: (path) => isOf('coordination')(path) && folderOf(path) !== undefined,
    refuses: ({ path, target }) => {
      const own = folderOf(path);
      if (target === undefined || folderOf(target) === own) return false;
      return own in layers ? !(layerOf(folderOf(target)) < layers[own]) : target !== `${coordination}recipe/index.ts`;
    },
    bad: [
      [`${coordination}state/a.ts`, "import type { B } from '../maps/b.ts';"],
      [`${coordination}locks/a.ts`, "import { b } from '../maps/b.ts';"],
      [`${coordination}recipe/a.ts`, "import { b } from '../presence/b.ts';"],
      [`${coordination}presence/a.ts`, "import { b } from '../locks/b.ts';"],
    ],
    good: [[`${coordination}presence/a.ts`, "import { b } from '../recipe/index.ts';"]],
  }),
  importRule({
    title: 'within the state and the maps of coordination, no import points upwards',
    where: (path) => innerFolderOf(path).length > 0,
    refuses: ({ path, target }) => {
      const [[part, own], [targetPart, other]] = [innerFolderOf(path), innerFolderOf(target)];
      return part === targetPart && own !== other && !(innerLayers[part][other] < innerLayers[part][own]);
    },
    bad: [[`${coordination}maps/member/a.ts`, "import type { B } from '../remote/b.ts';"]],
    good: [[`${coordination}maps/member/a.ts`, "import type { B } from '../wire/b.ts';"]],
  }),
  importRule({
    title: 'neither a decoration nor the link imports coordination, or a package that is built on it',
    where: (path) => isDecoration(path) || isOf('link')(path),
    refuses: ({ specifier }) => /^@paxakos\/(coordination|schedules|client)(\/|$)/.test(specifier),
    bad: [
      ['packages/decorations/a/src/a.ts', "import type { A } from '@paxakos/coordination';"],
      ['packages/link/src/a.ts', "import { a } from '@paxakos/schedules';"],
    ],
  }),
  nameRule({
    title:
      'core/protocol and the machines of a takeover are pure: no async, Promise, Date, Math.random, timers or console',
    where: (path) =>
      isIn('protocol')(path) || /src\/replica\/hosting\/(standby|takeover|failure-policy)\.ts$/.test(path),
    names: [...ambient, 'async', 'Promise', 'console', 'queueMicrotask', 'process', 'fetch'],
    bad: [
      'const a = async () => 1;',
      'export type A = Promise<void>;',
      'export const a = Date.now();',
      'export const a = globalThis.Date.now();',
      'export const a = Math.random();',
      'setTimeout(() => {}, 1);',
      'setInterval(() => {}, 1);',
      "console.log('a');",
    ].map((text) => [`${core}protocol/a.ts`, text]),
    good: [
      [`${core}protocol/a.ts`, "import type { Promise as Vow } from './b.ts'; export const a = { Date: 1 }.Date;"],
    ],
  }),
  nameRule({
    title: 'the other modules of core use no ambient clock or randomness',
    where: isIn('node', 'contracts', 'bytes', 'values', 'formats', 'communicator', 'memory'),
    names: ambient,
    bad: ['new Date();', 'Date.now();', 'performance.now();', 'Math.random();', 'setTimeout(() => {}, 1);'].map(
      (text) => [`${core}node/a.ts`, text],
    ),
    good: [
      [`${core}node/a.ts`, 'export const later = async (clock: { setTimeout: () => void }) => clock.setTimeout();'],
    ],
  }),
  nameRule({
    title: 'core/plugin-kit and core/internal use no ambient clock or randomness',
    where: isIn('plugin-kit', 'internal'),
    names: ambient,
    bad: ['Date.now();', 'Math.random();', 'setTimeout(() => {}, 1);'].map((text) => [`${core}plugin-kit/a.ts`, text]),
  }),
  nameRule({
    title: 'a node defers work with realTime of core/plugin-kit, because fake timers stop the global functions',
    where: isUnderFakeTimers,
    names: ['queueMicrotask', 'setImmediate', 'process.nextTick'],
    bad: ['queueMicrotask(a);', 'process.nextTick(a);'].map((text) => ['packages/transport-tcp/src/a.ts', text]),
    good: [['packages/transport-tcp/src/a.ts', 'realTime.queueMicrotask(a);']],
  }),
  nameRule({
    title: 'core mentions no global that only Node.js has',
    where: isOf('core'),
    names: ['Buffer', 'process', 'require', '__dirname', '__filename', 'global', 'setImmediate'],
    bad: [
      [`${core}a.ts`, "export const a = Buffer.from('a');"],
      [`${core}a.ts`, 'export const a = globalThis.process.pid;'],
    ],
    good: [[`${core}a.ts`, 'export const a = (state: { process: number }) => state.process;']],
  }),
  importRule({
    title: 'a decoration imports only core/contracts and core/plugin-kit, and types of other decorations',
    where: isDecoration,
    refuses: ({ path, specifier, isType }) =>
      isOurs(specifier) &&
      // The releaser shares the code of the leaser.
      !(path.startsWith('packages/decorations/releaser/') && specifier === '@paxakos/leaser') &&
      !pluginEntryPoints.includes(specifier) &&
      !(isType && !specifier.startsWith('@paxakos/core')),
    bad: [
      ['packages/decorations/leaser/src/a.ts', "import { a } from '@paxakos/releaser';"],
      ['packages/decorations/leaser/src/a.ts', "import type { a } from '@paxakos/core/internal/protocol';"],
    ],
    good: [
      ['packages/decorations/leaser/src/a.ts', "import type { a } from '@paxakos/releaser';"],
      ['packages/decorations/leaser/src/a.ts', "import { a } from '@paxakos/core/plugin-kit';"],
      ['packages/decorations/releaser/src/a.ts', "import { a } from '@paxakos/leaser';"],
    ],
  }),
  importRule({
    title: 'coordination imports only core/contracts, core/plugin-kit, link, leaser, releaser and schemas',
    where: isOf('coordination'),
    refuses: ({ specifier }) =>
      isOurs(specifier) &&
      ![...pluginEntryPoints, '@paxakos/leaser', '@paxakos/link', '@paxakos/releaser', '@paxakos/schemas'].includes(
        specifier,
      ),
    bad: [
      ['packages/coordination/src/a.ts', "import { a } from '@paxakos/core';"],
      ['packages/coordination/src/a.ts', "import type { a } from '@paxakos/verify';"],
    ],
    good: [['packages/coordination/src/a.ts', "import { a } from '@paxakos/leaser';"]],
  }),
  importRule({
    title:
      'client and link import only core, core/contracts, core/plugin-kit, link, coordination and schedules, and no module of Node.js',
    where: (path) => isOf('client')(path) || isOf('link')(path),
    refuses: ({ specifier }) =>
      !isRelative(specifier) &&
      ![...pluginEntryPoints, '@paxakos/core', '@paxakos/coordination', '@paxakos/link', '@paxakos/schedules'].includes(
        specifier,
      ),
    bad: [
      ['packages/client/src/a.ts', "import { a } from 'node:crypto';"],
      ['packages/client/src/a.ts', "import { a } from '@paxakos/core/internal/protocol';"],
    ],
    good: [['packages/client/src/a.ts', "import { a } from '@paxakos/core';"]],
  }),
  nameRule({
    title: 'the simulator uses no real time and no unseeded randomness',
    where: (path) => isOf('simulator')(path) && path !== eventLoopTurn,
    names: ambient,
    bad: [['packages/simulator/src/a.ts', 'setTimeout(() => {}, 1);']],
    good: [[eventLoopTurn, 'setImmediate(() => {});']],
  }),
  nameRule({
    title: 'the engine and the tours of the playground use no real time, no unseeded randomness and no page',
    where: (path) => /^playground\/src\/(engine|tours)\//.test(path),
    names: [...ambient, 'document', 'requestAnimationFrame'],
    bad: [['playground/src/engine/a.ts', 'Math.random();']],
    good: [['playground/src/main.tsx', 'performance.now();']],
  }),
  nameRule({
    title: 'the explorer uses no real time and no randomness',
    where: isOf('explorer'),
    names: ambient,
    bad: [['packages/explorer/src/a.ts', 'Date.now();']],
  }),
  importRule({
    title: 'paxakos imports no transport but transport-tcp, except in the file that loads optional packages',
    where: (path) => isOf('paxakos')(path) && path !== packageLoader,
    refuses: ({ specifier }) => /^@paxakos\/transport-(?!tcp$)/.test(specifier),
    bad: [
      ['packages/paxakos/src/index.ts', "export { a } from '@paxakos/transport-zmq';"],
      ['packages/paxakos/src/a.ts', "import type { a } from '@paxakos/transport-nats';"],
    ],
    good: [
      ['packages/paxakos/src/index.ts', "export { a } from '@paxakos/transport-tcp';"],
      [packageLoader, "const a = await import('@paxakos/transport-nats');"],
    ],
  }),
  importRule({
    title: 'a package imports another one by its name, never by a path',
    where: (path) => packageOf(path) !== undefined && isScript(path),
    refuses: ({ path, target }) =>
      target !== undefined && target !== sharedConfiguration && packageOf(target) !== packageOf(path),
    bad: [
      ['packages/paxakos/src/a.ts', "import { a } from '../../core/src/index.ts';"],
      ['packages/storage-fs/test/a.test.ts', "import { a } from '../../conformance/src/storage/index.ts';"],
      ['bench/src/a.ts', "import { a } from '../../packages/core/dist/index.js';"],
    ],
    good: [
      ['packages/core/test/a.test.ts', "import { a } from '../src/index.ts'; import { b } from '@paxakos/core';"],
      ['packages/core/ava.config.js', "import base from '../../ava.base.js';"],
    ],
  }),
];
