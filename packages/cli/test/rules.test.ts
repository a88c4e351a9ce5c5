// Goal: a file of rules allows exactly what it says, and a mistake in it stops the start. Method: read files, and ask their function.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { UsageError } from '../src/command-error.ts';
import { authorizeBy, type Operation } from '../src/serve/client-rules.ts';
import { rulesOf } from '../src/serve/rules-file.ts';

function rulesWith(t: ExecutionContext, content: unknown, warn: (message: string) => void = () => {}) {
  const file = join(dataFolder(t), 'rules.json');
  writeFileSync(file, typeof content === 'string' ? content : `\uFEFF${JSON.stringify(content)}`);
  const authorize = authorizeBy(rulesOf(file) ?? [], warn);
  return (operation: Operation, name: string, more = {}) =>
    authorize({ client: 'web-1', isProven: true, operation, name, ...more });
}

const below = (key: string) => ({ key, isPrefix: true });

test('rules: a request is allowed only if one rule covers all of it', (t) => {
  const warnings: string[] = [];
  const rules = [
    { allow: 'revoke', client: 'operator', proven: true },
    { allow: ['lock', 'listLocks'], client: 'web-*', name: ['jobs/*', 'one'] },
    { allow: '*', name: 'config', key: ['web/*', 'one'] },
  ];
  const may = rulesWith(t, rules, (message) => warnings.push(message));
  t.true(may('revoke', 'x', { client: 'operator' }));
  t.false(may('revoke', 'x', { client: 'operator2' }));
  t.deepEqual(
    ['jobs/a', 'one', 'one2', 'config'].map((name) => may('lock', name)),
    [true, true, false, false],
  );
  t.deepEqual(
    ['jobs/', 'jobs', 'one'].map((name) => may('listLocks', name)),
    [true, false, false],
  );
  t.deepEqual(
    ['web/a', '', 'one'].map((key) => may('delete', 'config', below(key))),
    [true, false, false],
  );
  t.is(warnings.length, 0);
  for (const operation of ['revoke', 'lock'] as const)
    t.false(may(operation, 'one', { client: 'operator', isProven: false }));
  t.is(warnings.length, 1);
});

test('rules: no wider prefix, watch or list gets around a denial', (t) => {
  const may = rulesWith(t, [
    { deny: ['read', 'delete'], key: 'secret/*' },
    { deny: ['readLock', 'readElection', 'schedule'], name: 'payroll' },
    { allow: '*' },
  ]);
  for (const operation of ['read', 'watch', 'delete'] as const) {
    for (const key of ['', 'sec', 'secret/a']) t.false(may(operation, 'config', below(key)));
    for (const keys of [{ key: 'sec' }, below('public/')]) t.true(may(operation, 'config', keys));
  }
  t.deepEqual(
    ['pay', 'election/', 'jobs/'].map((name) => may('listLocks', name)),
    [false, false, true],
  );
  t.false(may('schedule', '', { isPrefix: true }));
});

test('rules: a mistake is refused with its place and its remedy', (t) => {
  for (const [content, message] of [
    ['SECRET', /^(?!.*SECRET).* is no valid JSON/],
    [{ allow: '*' }, /is no list/],
    [[null], /^rule 1 .* either "allow" or "deny"/],
    [[{ allow: '*', deny: 'set' }], /either "allow" or "deny"/],
    [[{ allow: '*', prefix: 'a' }], /the field "prefix"/],
    [[{ deny: 'write' }], /has "write": use \*, read/],
    [[{ deny: 'lock', key: 'a' }], /with "key", use/],
    [[{ deny: '*', name: '*/a' }], /only at the end/],
    [[{ allow: '*', client: null }], /^"client" in rule 1/],
    [[{ allow: '*', proven: 'true' }], /true or false/],
    [[{ deny: 'revoke' }], /allows nothing/],
    [[{ allow: '*' }, { deny: 'revoke' }], /^rule 2 .* move it before rule 1/],
  ] as const)
    t.throws(() => rulesWith(t, content), { instanceOf: UsageError, message });
});
