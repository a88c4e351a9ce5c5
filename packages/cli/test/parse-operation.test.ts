// Goal: operations are parsed correctly, and any other text is refused with a helpful reason.
import test from 'ava';
import { parseOperation } from '../src/demo/calculator/parse-operation.ts';
import { type Line, LineSplitter, lineBytesMax, linesOf } from '../src/lines-of.ts';

const parse = (text: string) => parseOperation(text, () => 'made');

test('parseOperation: accepts JSON and the short form', (t) => {
  t.deepEqual(parse('{"type":"add","value":3,"id":"a"}'), { operation: { id: 'a', type: 'add', value: 3 } });
  t.deepEqual(parse(' {"op":"div","value":-0.5}\r'), { operation: { id: 'made', type: 'div', value: -0.5 } });
  t.deepEqual(parse('mul 1e3'), { operation: { id: 'made', type: 'mul', value: 1_000 } });
  t.deepEqual(parse('sub\t-.5'), { operation: { id: 'made', type: 'sub', value: -0.5 } });
  t.true(Object.is(parse('add -0').operation?.value, 0));
});

test('parseOperation: reads names and types in any letter case', (t) => {
  const operation = { id: 'A1', type: 'add', value: 3 };
  for (const text of ['{"type":"add","value":3,"ID":"A1"}', '\ufeff{"Op":"ADD"," Value":3,"Id ":"A1","id":"A1"}'])
    t.deepEqual(parse(text), { operation });
  t.deepEqual(parse('Add 3'), { operation: { ...operation, id: 'made' } });
});

test('parseOperation: survives 30,000 levels of nesting in each field', (t) => {
  const withDeep = (field: string) =>
    parse(`{"type":"add","value":3,"${field}":${'['.repeat(30_000)}${']'.repeat(30_000)}}`);
  for (const field of ['type', 'op', 'value', 'id', 'ID'])
    t.regex(withDeep(field).reason ?? '', new RegExp(`${field} is an array`, 'i'));
  t.like(withDeep('note').operation, { value: 3 });
});

test('parseOperation: a reason contains no control character', (t) => {
  for (const text of ['{\u001b[2J', '{"a":\u001b[2J}', '{"type":"\u009b2J"}', 'add \u007f'])
    t.regex(parse(text).reason ?? '', /^\P{Cc}+$/u);
});

for (const [text, reason] of [
  ['{"type":"add","value":3,"id":"a","ID":"b"}', /id is "a", but ID is "b": set only one of them/],
  ['{"type":"add","value":3,"id":"\ufffd"}', /not UTF-8/],
  ['', /empty/],
  ['{', /not JSON/],
  ['[1]', /neither/],
  ['null', /neither/],
  ['add', /neither/],
  ['add 1 2', /neither/],
  ['pow 2', /type is "pow": use one of add, sub, mul, div/],
  ['add three', /value is "three"/],
  ['add Infinity', /value is "Infinity"/],
  ['add 0x10', /value is "0x10"/],
  ['{"type":"add"}', /value is missing/],
  ['{"value":1}', /type is missing/],
  ['{"type":"add","op":"sub","value":1}', /type is "add", but op is "sub": set only one of them/],
  ['{"type":"toString","value":1}', /type is "toString"/],
  ['{"type":"add","value":"3"}', /value is "3"/],
  ['{"type":"add","value":1e999}', /value is Infinity/],
  ['{"type":"add","value":3,"id":7}', /id is 7/],
  ['{"type":"add","value":3,"id":""}', /id is ""/],
  [`{"type":"add","value":3,"id":"${'x'.repeat(201)}"}`, /id is "x+…/],
] as const) {
  test(`parseOperation: rejects "${text.slice(0, 50)}"`, (t) => {
    t.regex(parse(text).reason ?? '', reason);
  });
}

test('parseOperation: names UTF-16 as the cause', (t) => {
  t.regex(parse(Buffer.from('\ufeffadd 3', 'utf16le').toString()).reason ?? '', /UTF-16/);
});

test('linesOf: yields the same lines for chunks of any size', async (t) => {
  const text = 'ä\n\nb\r\n€uro\nlast';
  for (let size = 1; size < 12; size += 1) {
    const bytes = Buffer.from(text);
    async function* chunks() {
      for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
    }
    const lines: Line[] = [];
    for await (const some of linesOf(chunks())) lines.push(...some);
    t.deepEqual(lines, ['ä', '', 'b\r', '€uro', 'last']);
  }
});

test('LineSplitter: returns undefined for a line that is too long, and continues with the next one', (t) => {
  const splitter = new LineSplitter();
  const lines: Line[] = [];
  for (let chunk = 0; chunk < 100; chunk += 1) lines.push(...splitter.push(Buffer.alloc(10_000, 'x')));
  lines.push(...splitter.push(Buffer.from('x\nshort\n')), ...splitter.push(Buffer.alloc(lineBytesMax + 1, 'x')));
  lines.push(...splitter.end());
  t.deepEqual(lines, [undefined, 'short', undefined]);
});
