// Goal: the error for an invalid option states its name, its value and the remedy. Method: call each check with valid
// and invalid values.
import test from 'ava';
import { checkedInteger, checkedMs, checkedMsSetting, checkNames } from '../../src/plugin-kit/index.ts';

const code = 'PAXAKOS_INVALID';

test('checkNames: refuses unknown names, and values that are not objects', (t) => {
  t.notThrows(() => checkNames('leaser', { table: 1 }, ['table', 'driftMax']));
  t.notThrows(() => checkNames('leaser', {}, []));
  t.throws(() => checkNames('leaser', { tabel: 1 }, ['table', 'driftMax']), {
    code,
    message: 'leaser.tabel is 1: this option does not exist; the options are table, driftMax',
  });
  // A property that every object inherits, such as `toString`, is not a known option.
  t.throws(() => checkNames('leaser', { toString: 1 }, ['table']), { code, message: /^leaser\.toString is 1/ });
  for (const options of [null, undefined, 7, 'table'])
    t.throws(() => checkNames('leaser', options, ['table', 'driftMax']), {
      code,
      message: /^leaser is .*: pass a plain object with any of table, driftMax$/,
    });
});

test('checkedMs: returns a number in the range, and refuses everything else', (t) => {
  for (const value of [1, 1.5, 2 ** 31 - 1]) t.is(checkedMs('waitMs', value), value);
  for (const value of [0, 0.9, -1, 2 ** 31, Number.NaN, Number.POSITIVE_INFINITY, '5', null, undefined, () => 5])
    t.throws(() => checkedMs('waitMs', value), {
      code,
      message: /^waitMs is .*: pass a number of milliseconds from 1 to 2,147,483,647$/,
    });
  t.is(checkedMs('waitMs', 0, 0), 0);
  t.throws(() => checkedMs('waitMs', 9, 10, 20), {
    code,
    message: 'waitMs is 9: pass a number of milliseconds from 10 to 20',
  });
  t.throws(() => checkedMs('waitMs', 21, 10, 20), { code });
});

test('checkedMsSetting: checks a number, and returns a function unchanged', (t) => {
  const ofState = (): number => -1;
  t.is(checkedMsSetting('waitMs', ofState), ofState);
  t.is(checkedMsSetting('waitMs', 5), 5);
  t.throws(() => checkedMsSetting('waitMs', 0), {
    code,
    message: /^waitMs is 0: pass a number of milliseconds from 1/,
  });
  t.throws(() => checkedMsSetting('waitMs', 9, 10), {
    code,
    message: /^waitMs is 9: pass a number of milliseconds from 10/,
  });
});

test('checkedInteger: returns an integer in the range, and refuses everything else', (t) => {
  for (const value of [1, 65_536]) t.is(checkedInteger('rounds', value, 1, 65_536), value);
  for (const value of [0, 1.5, 65_537, Number.NaN, '5', null, undefined, 5n])
    t.throws(() => checkedInteger('rounds', value, 1, 65_536), {
      code,
      message: /^rounds is .*: pass an integer from 1 to 65,536$/,
    });
});
