// Goal: a host draws the right conclusions about the processes of its machine. Method: calls of the pure parts of the census.
import { createRequire } from 'node:module';
import test from 'ava';
import { defineMember } from '../src/index.ts';
import { release } from '../src/release.ts';
import { abilitiesOf, lackOf, standbyOf } from '../src/replica/census/abilities.ts';
import { member, state } from './bank.ts';

const unused = { formats: {}, entryTypes: [] };

test('release: is the version of the package', (t) => {
  t.is(release, createRequire(import.meta.url)('paxakos/package.json').version);
});

test('H106: a process without a state holds back the formats of the library, but nothing of the application', (t) => {
  const standby = standbyOf('plain', { ...abilitiesOf(undefined), formats: { maps: 3 } });
  t.deepEqual(
    [standby.reads('maps'), standby.reads('memberVersion'), standby.handles('pay')],
    [3, Number.POSITIVE_INFINITY, true],
  );
});

test('H106: a process is unfit if it lacks a used format, or the version of the member that is in force', (t) => {
  const lacks = (definition: object, formats: Record<string, number>) =>
    lackOf(abilitiesOf(definition as never), { ...unused, formats });
  t.is(lacks(member, { maps: 99 }), 'version 99 of the format "maps"');
  t.is(lacks(member, { memberVersion: 2 }), 'version 2 of the member');
  t.is(lacks(defineMember({ state, version: 3 }), { memberVersion: 2 }), 'version 2 of the member');
  t.is(lacks(defineMember({ state, version: 3 }), { memberVersion: 1 }), undefined);
  t.is(lacks(defineMember({ state, version: 2, previous: member }), { memberVersion: 2 }), undefined);
});
