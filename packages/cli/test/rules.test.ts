// Goal: a file of rules allows exactly what it says, and a mistake in it stops the start. Method: read files, and ask their function.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { UsageError } from '../src/command-error.ts';
import { authorizeBy, type Operation } from '../src/serve/client-rules.ts';
import { checkRecipes } from '../src/serve/rule-methods.ts';
import { rulesOf } from '../src/serve/rules-file.ts';

function rulesWith(t: ExecutionContext, content: unknown, warn: (message: string) => void = () => {}) {
  const file = join(dataFolder(t), 'rules.json');
  writeFileSync(
    file,
    typeof content === 'string' || Buffer.isBuffer(content) ? content : `\uFEFF${JSON.stringify(content)}`,
  );
  const authorize = authorizeBy(rulesOf(file, warn) ?? [], warn);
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

test('rules: a refusal names its rule', (t) => {
  const file = join(dataFolder(t), 'rules.json');
  writeFileSync(file, '[\n{ "allow": "lock" },\n\n{ "deny": "read" }]');
  const authorize = authorizeBy(rulesOf(file) ?? [], () => {});
  const reasons: string[] = [];
  for (const operation of ['lock', 'watch', 'set'] as const)
    void authorize({ client: 'a', isProven: true, operation, name: 'x' }, (reason) => reasons.push(reason));
  t.deepEqual(reasons, ['rule 2 in line 4 of --rules denies it', 'no rule of --rules allows it']);
});

test('rules: can name the operation of a recipe, and * includes it', (t) => {
  const may = rulesWith(t, [{ deny: 'queues.push' }, { deny: '*', name: 'billing' }, { allow: '*' }]);
  t.deepEqual([may('queues.push', 'a'), may('queues.take', 'billing'), may('queues.take', 'a')], [false, false, true]);
});

test('rules: a list of locks lacks those of a denied schedule', (t) => {
  const may = rulesWith(t, [{ deny: 'listSchedules', name: 'billing*' }, { allow: 'listLocks' }]);
  t.true(may('listLocks', ''));
  t.true(may('listLocks', 'paxakos/schedule/15/bill', { within: '' }));
  t.false(may('listLocks', 'paxakos/schedule/15/billing', { within: '' }));
});

test('rules: name the kinds of jobs, and a list of locks lacks those of a denied kind', (t) => {
  const may = rulesWith(t, [
    { deny: 'listJobs', name: 'mail' },
    { allow: ['plan', 'handle'], name: 'mail' },
    { allow: 'listLocks' },
  ]);
  t.deepEqual([may('plan', 'mail'), may('handle', 'mail'), may('plan', 'other')], [true, true, false]);
  t.true(may('listLocks', 'paxakos/schedule/job/mails\nada', { within: '' }));
  t.false(may('listLocks', 'paxakos/schedule/job/mail\nada', { within: '' }));
});

test('rules: comments, trailing commas, and the encodings and line ends of Windows change nothing', (t) => {
  const text =
    '\uFEFF// Who may do what\r\n[\r\n{ "deny": "set", "name": "é", }, /* else */\r\n{ "allow": "*" },\r\n]\r\n';
  const wide = Buffer.from(text, 'utf16le');
  for (const content of [text, text.replaceAll('\n', ''), wide, Buffer.from(wide).swap16()]) {
    const may = rulesWith(t, content, (message) => t.fail(message));
    t.deepEqual([may('set', 'é'), may('set', 'e')], [false, true]);
  }
});

/** Returns what is said about a file whose third line has this rule. */
function saidAbout(t: ExecutionContext, rule: string, first = '{ "deny": "append" }'): string {
  const said: string[] = [];
  try {
    rulesWith(t, `\uFEFF[\r\n${first},\r\n${rule},\r\n{ "allow": "*" }]`, (message) => said.push(message));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    said.push(`error: ${error.message}`);
  }
  return said.join('\n');
}

test('rules: a method in the place of an operation is refused, with the rule that covers it', (t) => {
  for (const [text, meant] of [
    ['maps.setLimits', '"set", "name": "paxakos/limits"'],
    ['setLimits', '"set", "name": "paxakos/limits"'],
    ['client.maps.getLimits()', '"read", "name": "paxakos/limits"'],
    ['maps.config.set', '"set", "name": "config"'],
    ['map.delete', '"delete"'],
    ['maps.transaction', '["set", "delete"]'],
    ['maps.*', '["read", "watch", "set", "delete"]'],
    ['locks.revoke', '"revoke"'],
    ['Locks.using', '"lock"'],
    ['elections.campaign', '["elect", "readElection"]'],
    ['presence.list', '"readPresence"'],
    ['schedules.pause', '"schedule"'],
    ['node.append', '"append"'],
  ]) {
    const said = saidAbout(t, `{ "deny": "${text}" }`);
    t.true(said.startsWith('error: "deny" in rule 2 in line 3') && said.endsWith(`write "deny": ${meant}`), said);
  }
  t.is(saidAbout(t, '{ "deny": "set", "name": "paxakos/limits" }'), '');
});

test('rules: the operation of a recipe that the member lacks is an error in a deny rule', (t) => {
  const warningsOf = (rule: object): readonly string[] => {
    const [file, said] = [join(dataFolder(t), 'rules.json'), [] as string[]];
    writeFileSync(file, JSON.stringify([rule, { allow: 'read' }]));
    checkRecipes(rulesOf(file) ?? [], ['queues'], (message) => said.push(message));
    return said;
  };
  const message = /rule 1 in line 1 .* "config.set", but this member has no recipe "config"/;
  t.throws(() => warningsOf({ deny: ['queues.push', 'config.set'] }), { instanceOf: UsageError, message });
  t.regex(warningsOf({ allow: 'config.set' }).join(), message);
  t.deepEqual([warningsOf({ deny: 'queues.push' }), warningsOf({ deny: 'config.set', asWritten: true })], [[], []]);
});

test('rules: a text that matches less than it seems to is an error in a deny rule, with its line and the spelling that was meant', (t) => {
  for (const [field, text, meant, ofAllow = 'warning'] of [
    ['client', 'web-1, web-2', '["web-1", "web-2"]'],
    ['client', 'web-1 web-2', '["web-1", "web-2"]'],
    ['client', "['web-1','web-2']", '["web-1", "web-2"]'],
    ['client', 'web-{1,2}', '["web-1", "web-2"]'],
    ['name', 'a|b', '["a", "b"]'],
    ['name', 'a/*; b/', '["a/*", "b/*"]', 'error'],
    ['key', 'secret/', '"secret/*"'],
    ['key', 'user:', '"user:*"'],
    ['client', 'web-', '"web-*"'],
    ['client', 'web-.*', '"web-*"'],
    ['client', '^web-\\d+$', '"web-*"'],
    ['client', 'web-?', '"web-*"'],
    ['key', 'secret/%', '"secret/*"'],
    ['key', 'secret/**', '"secret/*"', 'error'],
    ['key', 'secret/ *', '"secret/*"'],
    ['key', 'secret/* ', '"secret/*"', 'error'],
    ['name', ' billing', '"billing"'],
    ['name', 'bill\u200bing\u00a0', '"billing"'],
    ['name', "'billing'", '"billing"'],
    ['name', 'cafe\u0301', '"café"'],
    ['name', 'caf\uFFFD', 'as UTF-8'],
    ['client', '!operator', 'exception first'],
    ['client', '$CLIENT', 'the value itself'],
    ['name', 'election/job', '["elect","readElection"], "name": "job"'],
    ['name', 'paxakos/schedules', '"listSchedules"], "name": "*"'],
    ['clients', 'a', 'write "client"', 'error'],
  ] as const) {
    const said = saidAbout(t, JSON.stringify({ deny: '*', [field]: text }));
    t.regex(said, /^error: .*rule 2 in line 3 of .*$/, text);
    t.true(said.replace(/[.] If you mean .*/, '').endsWith(meant), said);
    const allowing = saidAbout(t, JSON.stringify({ allow: '*', [field]: text }));
    // The last rule of the file allows the operations of elections and schedules anyway.
    if (/^(election|paxakos)\//.test(text)) t.is(allowing, '');
    else t.regex(allowing, new RegExp(`^${ofAllow}: .*rule 2 in line 3 of .*$`), text);
    if (ofAllow === 'warning') t.is(saidAbout(t, JSON.stringify({ deny: '*', [field]: text, asWritten: true })), '');
  }
});

test('rules: a field or a rule without effect gets its line and its remedy', (t) => {
  for (const [rule, message, first] of [
    ['{ "deny": "set", "deny": "delete" }', /^error: .*line 3 .* twice.*"deny": \["set", "delete"\]/],
    ['{ "key": "a", "key": "b", "deny": "set", "asWritten": true }', /^error: .*"key" twice/],
    ['{ "allow": "set", "allow": "delete" }', /^warning: .*line 3 .* twice/],
    ['{ "deny": "set", "asWritten": "yes" }', /^error: "asWritten" .* is no boolean/],
    ['{ "deny": "set, Delete" }', /^error: .*line 3 .*\["set", "delete"\]$/],
    ['{ “deny”: "set" }', /^error: .*line 3, column 3 .*straight double quotes/],
    ['['.repeat(100_000), /^error: .*nested too deeply/],
    ['{ "deny": "append", "name": "a" }', /^warning: .*line 3 .*rule 1 in line 2 decides the same/],
    ['{ "allow": "watch" }', /^warning: .*line 3 .*never applies, .*before rule 1 in line 2/, '{ "deny": "read" }'],
    ['{ "deny": ["read", "set"], "key": "a" }', /^error: .*line 3 .*never applies to "read"/, '{ "allow": "read" }'],
    ['{ "deny": "*", "client": ["a", "b"] }', /^error: .*never applies to "b"/, '{ "allow": "*", "client": "b*" }'],
    ['{ "deny": ["read", "set"] }', /^error: rule 3 .*never applies, /, '{ "allow": "read" }, { "allow": "set" }'],
  ] as const)
    t.regex(saidAbout(t, rule, first), message);
  const said: string[] = [];
  rulesWith(t, [{ allow: 'listSchedules', name: 'web*' }], (message) => said.push(message));
  t.regex(said.join(), /never allows listSchedules/);
});

test('rules: ordinary rules get no warning', (t) => {
  for (const rule of [
    { deny: '*', client: 'guest' },
    { deny: '*', name: ['daily report', 'billing.*', 'a/b:c', 'job', 'election/job'] },
    { deny: 'revoke', name: 'election/other' },
    { deny: 'set', key: 'secret/*', proven: false, comment: 'a, b' },
  ])
    t.is(saidAbout(t, JSON.stringify(rule), '{ "allow": "read" }'), '');
});
