// Goal: any thrown value gets a short text that explains the failure, and reveals no credentials. Method: a table of values.
import { runInNewContext } from 'node:vm';
import test from 'ava';
import { causesText, reasonOf, thrownText } from '../../src/internal/index.ts';
import { thrownFields } from '../../src/plugin-kit/index.ts';

const refuse = (): never => {
  throw new Error('no access');
};
const headers = { authorization: 'Bearer hunter2' };
const cycle: Record<string, unknown> = { status: 500 };
cycle['self'] = cycle;
const revoked = Proxy.revocable({}, {});
revoked.revoke();

const texts: Readonly<Record<string, readonly [thrown: unknown, text: string]>> = {
  'an error that a disposal has suppressed': [
    new SuppressedError(new TypeError('not closed'), { status: 402, headers }, 'suppressed'),
    '{ status: 402, … }; then a disposal threw TypeError: not closed',
  ],
  'a plain object': [{ error: 'card declined', status: 402 }, '{ status: 402, error: "card declined" }'],
  'an object with other fields': [{ item: 'tea', left: 0, retry: false }, '{ item: "tea", left: 0, retry: false }'],
  'an object with a message': [{ message: 'declined', code: 'E1', status: 402 }, 'declined (E1) { status: 402 }'],
  'a response of axios': [
    { data: 'hunter2', status: 402, statusText: 'Payment Required', headers, config: { headers } },
    '{ status: 402, statusText: "Payment Required", … }',
  ],
  'a response of fetch': [
    new Response('hunter2', { status: 503, statusText: 'Busy' }),
    '{ status: 503, statusText: "Busy" }',
  ],
  'an object with only nested fields': [{ response: { headers }, config: {} }, '{ response: …, config: … }'],
  'fields that are named like secrets': [
    { status: 401, access_token: 'a', Password: 'b', apiKey: 'c', 'set-cookie': 'd', pin: 1234, cardNumber: 42 },
    '{ status: 401, … }',
  ],
  'values that look like secrets': [
    { status: 401, a: 'Bearer x', b: 'redis://u:p@host', c: 'https://host/?sig=1', d: `sk_${'a1'.repeat(16)}` },
    '{ status: 401, … }',
  ],
  'secrets inside of JSON, a query and the address of a database': [
    {
      status: 401,
      response: '{"id":"hunter2"}',
      url: '/callback?code=hunter2',
      connection: 'Server=db;Uid=sa;Pwd=hunter2',
      dsn: 'root:hunter2@tcp(db)/shop',
      sent: "'token': hunter2",
      host: 'db:5432',
    },
    '{ status: 401, host: "db:5432", … }',
  ],
  'an object without a prototype': [Object.assign(Object.create(null), { status: 402 }), '{ status: 402 }'],
  'getters that throw': [
    Object.defineProperties(
      { status: 402 },
      Object.fromEntries(['message', 'code', 'other', 'toString'].map((name) => [name, { get: refuse }])),
    ),
    '{ status: 402 }',
  ],
  'a cycle': [cycle, '{ status: 500, … }'],
  'several lines': [{ error: 'one\ntwo\u001b[2J', 'a\nb': 1 }, '{ error: "one\\ntwo\\u001b[2J", a\\nb: 1 }'],
  'a huge string': [{ error: 'x'.repeat(1e7), status: 1 }, `{ status: 1, error: "${'x'.repeat(200)}…" }`],
  'an array': [['sold out', headers], '{ 0: "sold out", … }'],
  'binary data': [Buffer.from('hunter2'), 'a value without a text'],
  'a function': [function charge() {}, '{ name: "charge" }'],
  'an object with its own text': [{ toString: () => 'declined' }, 'declined'],
  'a revoked proxy': [revoked.proxy, 'a value without a text'],
  'an error': [Object.assign(new RangeError('no'), { code: 'E1', status: 402 }), 'RangeError: no (E1)'],
  'an error of another realm': [runInNewContext('new Error("no")'), 'Error: no'],
  'a string': ['no seats', 'no seats'],
  'an empty string': ['', 'a value without a text'],
  'a symbol': [Symbol('no'), 'Symbol(no)'],
  null: [null, 'null'],
};

for (const [what, [thrown, text]] of Object.entries(texts))
  test(`thrownText: describes ${what}`, (t) => {
    t.is(thrownText(thrown), text);
    t.notRegex(JSON.stringify(thrownFields(thrown) ?? ''), /hunter2/);
  });

test('thrownText: shows only the first fields of a large object', (t) => {
  const large = Object.fromEntries(Array.from({ length: 10_000 }, (_, at) => [`f${at}`, at]));
  t.regex(thrownText({ ...large, status: 402 }), /^\{ status: 402, f0: 0, .*f10: 10, … \}$/);
});

test('causesText: describes a cause that is no error', (t) => {
  const error = new Error('failed', { cause: { status: 402, headers } });
  t.is(causesText('failed', error), '. Cause: { status: 402, … }');
});

test('a SuppressedError shows both errors, also as a cause, and their causes', (t) => {
  const both = new SuppressedError(new Error('not closed', { cause: 'busy' }), new Error('failed'), 'suppressed');
  t.is(reasonOf(both), 'Error: failed; then a disposal threw Error: not closed');
  t.is(causesText(thrownText(both), both), '. Cause: busy');
  t.regex(causesText('outer', new Error('outer', { cause: both })), /failed.*not closed/);
});

test('a SuppressedError that contains itself has a short text', (t) => {
  const cyclic = new SuppressedError(undefined, undefined, 'suppressed');
  Object.assign(cyclic, { error: cyclic, suppressed: cyclic });
  t.true(thrownText(cyclic).length < 1_000);
});
