// Goal: a host draws the right conclusions about the processes of its machine. Method: calls of the pure parts of the census.
import { createRequire } from 'node:module';
import test from 'ava';
import { defineMember } from '../src/index.ts';
import { release } from '../src/release.ts';
import { abilitiesOf, cardlessStandby, lackOf, standbyOf } from '../src/replica/census/abilities.ts';
import { type CardlessObservation, OldestRelease } from '../src/replica/census/oldest-release.ts';
import { member, state } from './bank.ts';

const nobody: CardlessObservation = { waiters: 0, heirs: 0, inherited: 'gone' };
const unused = { formats: {}, entryTypes: [] };

test('release: is the version of the package', (t) => {
  t.is(release, createRequire(import.meta.url)('paxakos/package.json').version);
});

test('H106: a waiter without the socket of an heir is of 0.3, also while a loading heir hides it', (t) => {
  const oldest = new OldestRelease(undefined);
  const at = (now: number, waiters: number, heirs: number) => oldest.step({ ...nobody, waiters, heirs }, now);
  t.deepEqual(
    [at(0, 1, 1), at(250, 2, 1), at(500, 2, 2), at(1_500, 2, 2), at(1_750, 0, 0)],
    ['0.4', '0.3', '0.3', '0.4', undefined],
  );
});

test('H106: a new host waits for the standbys of the former one, but without a limit only for a paused one', (t) => {
  const waitsFor = (inherited: CardlessObservation['inherited']): number[] => {
    const oldest = new OldestRelease('0.3');
    return [0, 900, 9_000, 900_000].filter((now) => oldest.step({ ...nobody, inherited }, now) === '0.3');
  };
  t.deepEqual(waitsFor('gone'), [0, 900]);
  t.deepEqual(waitsFor('running'), [0, 900, 9_000]);
  t.deepEqual(waitsFor('paused'), [0, 900, 9_000, 900_000]);
});

test('H106: a process without a card holds back only what can still protect it', (t) => {
  const limitsOf = (oldest: '0.3' | '0.4', entryTypes: string[]) => {
    const standby = cardlessStandby({ oldest, pids: [] }, { ...unused, entryTypes });
    return [standby?.reads('maps'), standby?.handles('fee'), standby?.reads('memberVersion')];
  };
  t.deepEqual(limitsOf('0.3', []), [3, false, 1]);
  t.deepEqual(limitsOf('0.3', ['pay']), [4, true, 1]);
  t.deepEqual(limitsOf('0.4', []), [4, true, 1]);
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
