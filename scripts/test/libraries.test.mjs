// Goal: the manual names the versions of libraries that are tested, and the list of these versions covers each accepted range. Method: compare
// the list with the pages, and with the ranges of the drivers.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { root } from '../bootstrap.mjs';
import { catalog } from '../catalog.mjs';
import { drivers } from '../pack/contents.mjs';
import { libraries, majorOf, minorOf, newestOf } from './libraries.mjs';

const textOf = (path) => readFileSync(join(root, path), 'utf8');
const versionsOf = (name) => libraries.find((each) => each.name === name).versions;
const spanOf = (name) => [versionsOf(name)[0], versionsOf(name).at(-1)];

function assertHas(t, path, ...parts) {
  const lines = textOf(path).split('\n');
  const isFound = lines.some((line) => parts.every((part) => line.includes(part)));
  t.true(isFound, `${path} needs a line with: ${parts.join(' … ')}`);
}

test('the table of tested versions is the list', (t) => {
  const [, table] = /\| library \| tested versions \|\n.*\n((?:\|.*\n)*)/.exec(textOf('docs/packages.md'));
  t.is(table, libraries.map(({ name, versions }) => `| \`${name}\` | ${versions.join(', ')} |\n`).join(''));
});

test('the tested versions of a driver span its accepted range, include the pinned one, and stand in the guide', (t) => {
  for (const { driver } of Object.values(drivers)) {
    const [oldest, newest] = spanOf(driver);
    const range = `range: '>=${oldest} <${majorOf(newest) + 1}.0.0'`;
    assertHas(t, 'packages/paxakos/src/bus/load-adapter.ts', `'${driver}'`, range);
    t.true(versionsOf(driver).includes(catalog.get(driver)), driver);
    const cells = [`| ${oldest} to ${majorOf(newest)}.x`, `| ${oldest} to ${newest} |`];
    assertHas(t, 'docs/guides/choose-a-bus.md', `npm install ${driver}@`, ...cells);
  }
});

test('the reference of the stores names the oldest and the newest tested version of each library', (t) => {
  const page = 'docs/reference/stores.md';
  for (const name of ['express-session', '@fastify/session', 'express-rate-limit', 'keyv']) {
    const [oldest, newest] = spanOf(name);
    assertHas(
      t,
      page,
      `| ${name === 'keyv' ? 'Keyv' : `\`${name}\``} | ${oldest.replace(/\.0$/, '')} | ${minorOf(newest)} |`,
    );
  }
  assertHas(t, page, `with Express ${spanOf('express').map(minorOf).join(' to ')}`);
  assertHas(t, page, `with Fastify ${spanOf('fastify').map(minorOf).join(' to ')}`);
  assertHas(t, page, `\`cache-manager\` ${spanOf('cache-manager').map(minorOf).join(' to ')}`);
});

test('the list skips no minor version, and contains the versions that CI tests', (t) => {
  for (const { name, versions, inCi } of libraries) {
    const numbers = versions.map((version) => version.split('.').map(Number));
    for (const [at, [major, minor]] of numbers.slice(1).entries())
      t.true(major > numbers[at][0] || [0, 1].includes(minor - numbers[at][1]), `${name} ${versions[at + 1]}`);
    t.true(inCi === undefined || versions.includes(inCi), name);
  }
});

test('newestOf: takes the newest release of each major version, and of each minor version that the list lacks', (t) => {
  const published = '6.10.0 4.9.0 5.3.1 5.3.2 5.4.0 5.4.1 6.0.0 6.0.1 6.9.0 6.9.1 7.0.0 8.0.0-beta.1'.split(' ');
  t.deepEqual(newestOf({ versions: ['5.3.2', '5.4.0', '6.0.0'] }, published), ['5.4.1', '6.9.1', '6.10.0', '7.0.0']);
});
