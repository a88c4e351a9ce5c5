// Goal: if two states of the protocol can lead to different behaviour, their fingerprints differ. Method: check that `fingerprint`
// contains all private fields in the sources. Also compare protocol instances that have the same fingerprint, but different histories: they
// must react alike.
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import test from 'ava';
import type { CoordNum, Founding, Message } from '../../src/contracts/index.ts';
import { clusterIdOf, type Effect, fingerprint, type Input, Protocol } from '../../src/protocol/index.ts';
import { entryOf, settingsOf } from '../protocol/support/entries.ts';

/**
 * Returns the private fields that are missing from the method `privateFields` of their class. If the constructor receives the value
 * of a read-only field as an argument, the value belongs to another class, so the field may be missing.
 */
function unlistedIn(source: string): string[] {
  return source.split(/^(?=export class )/m).flatMap((text) => {
    const [, parameters = ''] = /^ {2}constructor\((.*?)\) \{$/ms.exec(text) ?? [];
    const [, listed = ''] = /^ {2}privateFields\(\): object \{$(.*?)^ {2}\}$/ms.exec(text) ?? [];
    return [...text.matchAll(/^ {2}(readonly )?#(\w+)(?=[:; ])(: \()?/gm)].flatMap(([, isFixed, name, isFunction]) => {
      const isArgument = new RegExp(`\\b${name}: `).test(parameters) && text.includes(`this.#${name} = ${name};`);
      const isOwn = isFixed === undefined || (isFunction === undefined && !isArgument);
      return isOwn && !new RegExp(`this\\.#${name}\\b`).test(listed) ? [`#${name}`] : [];
    });
  });
}

test('fingerprint: contains every private field of the protocol', (t) => {
  const folder = new URL('../../../src/protocol/', import.meta.url);
  const sources = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
  const unlisted = sources.flatMap((file) =>
    unlistedIn(readFileSync(new URL(file, folder), 'utf8')).map((name) => `${basename(file)} ${name}`),
  );
  // Between two steps, these fields are empty or have no meaning.
  const transient = ['effect-buffer.ts #effects', 'effect-buffer.ts #wakeAt'];
  // These containers list their items instead of the structures that hold them.
  const containers = [
    ...['#pages', '#page', '#size'].map((name) => `number-map.ts ${name}`),
    ...['#tree', '#size'].map((name) => `range-queue.ts ${name}`),
    ...['#lastRead', '#byRound'].map((name) => `recent-entries.ts ${name}`),
  ];
  t.deepEqual(unlisted.sort(), [...transient, ...containers].sort());
});

test('fingerprint: the private-field check detects an unlisted field', (t) => {
  const source = `export class A {
  readonly #given: B;
  readonly #kept = new Map<string, string>();
  #count = 0;
  #seen: string | undefined;

  constructor(given: B) {
    this.#given = given;
  }

  #work(): void {}

  privateFields(): object {
    return { '#count': this.#count };
  }
}
`;
  t.deepEqual(unlistedIn(source), ['#kept', '#seen']);
});

const members = ['a', 'b', 'c'].map((id) => ({ id }));
const founding: Founding = { members, concurrency: 3, incarnations: members.map(({ id }) => [id, `${id}1`]) };
const cluster = clusterIdOf('test', founding);

const from = (id: string, message: Message): Input => {
  return { type: 'message', sender: { id, life: `${id.toUpperCase()}1`, cluster }, message };
};
const number = (counter: number, node: string): CoordNum => ({ counter, node, life: `${node.toUpperCase()}1` });
const x = entryOf('x');
const promise = { type: 'promise', incarnation: 'b1', from: 1, through: 100, accepted: [], committed: 0 } as const;
const inputs: readonly Input[] = [
  { type: 'time' },
  { type: 'append', requests: [{ key: 1, entry: x, rounds: undefined, leadership: 'acquire' }] },
  from('b', { type: 'prepare', number: number(1, 'b'), from: 1 }),
  from('c', { type: 'prepare', number: number(2, 'c'), from: 1 }),
  from('b', { type: 'propose', number: number(1, 'b'), from: 1, entries: [x] }),
  from('c', { type: 'propose', number: number(2, 'c'), from: 2, entries: [x] }),
  from('b', { type: 'commit', number: number(1, 'b'), from: 1, ids: [x.id] }),
  from('b', { ...promise, number: number(1, 'a') }),
];

/**
 * Passes inputs to a new protocol instance, one every 200 ms. Before each input, all earlier writes become durable, and all entries are
 * applied.
 */
function protocolAfter(history: readonly number[]): {
  readonly protocol: Protocol;
  readonly effects: readonly Effect[];
} {
  const protocol = new Protocol(settingsOf({ self: { id: 'a' } }), () => 1);
  let effects = [...protocol.replay([{ type: 'founding', founding }]), ...protocol.start(0)];
  for (const [at, index] of history.entries()) {
    const feed = (input: Input): readonly Effect[] => protocol.step(input, (at + 1) * 200);
    for (const effect of effects) {
      if (effect.type === 'persist') effects.push(...feed({ type: 'persisted', ticket: effect.ticket }));
      if (effect.type === 'apply')
        effects.push(...feed({ type: 'applied', through: effect.proposals.at(-1)?.round ?? 0, reports: [] }));
    }
    effects = [...feed(inputs[index] as Input)];
  }
  return { protocol, effects };
}

test('fingerprint: protocol instances with the same fingerprint react identically to each input', (t) => {
  const known = new Map<string, readonly number[]>();
  let pairs = 0;
  const reactionsAfter = (history: readonly number[]): string =>
    fingerprint(inputs.map((_, index) => Object.values(protocolAfter([...history, index]))));
  const visit = (history: readonly number[]): void => {
    const text = fingerprint(protocolAfter(history).protocol);
    const other = known.get(text);
    if (other !== undefined) {
      pairs += 1;
      t.true(reactionsAfter(history) === reactionsAfter(other), `inputs ${history.join()} and ${other.join()}`);
      return;
    }
    known.set(text, history);
    if (history.length < 4) for (const index of inputs.keys()) visit([...history, index]);
  };
  visit([]);
  t.true(pairs > 100 && known.size > 100, `${pairs} pairs, ${known.size} states`);
});
