import type { CoordNum, Message } from '@paxakos/core';

type Entry = Extract<Message, { readonly type: 'propose' }>['entries'][number];
type Proposal = Extract<Message, { readonly type: 'entries' }>['entries'][number];
type Founding = Extract<Message, { readonly type: 'meet' }>['founding'];

/** Generates pseudorandom numbers from a seed. */
class SeededRandom {
  #state: number;

  constructor(seed: number) {
    this.#state = seed;
  }

  /** Returns an integer from 0 up to, but not including, `end`. */
  below(end: number): number {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((this.#state / 2 ** 32) * end);
  }

  pick<T>(...values: readonly T[]): T {
    return values[this.below(values.length)] as T;
  }

  /** Returns the id of a life, an incarnation or a cluster. */
  longId(): string {
    return Array.from({ length: 32 }, () => this.below(16).toString(16)).join('');
  }

  listOf<T>(countMax: number, make: () => T): T[] {
    return Array.from({ length: this.below(countMax + 1) }, make);
  }
}

const nodeIds = ['a', 'b', 'n\u00f6de', '\u{1f600}', 'x'.repeat(255), 'a b*c>'];

function foundingOf(random: SeededRandom, round: number): Founding {
  return {
    members: nodeIds.flatMap((id) =>
      random.pick(
        [],
        [{ id }],
        [{ id, address: random.pick('', 'tcp://10.0.0.1:1', '\u00e9') }],
        [{ id, votes: false }],
      ),
    ),
    concurrency: random.pick(1, 1_024, 65_536),
    incarnations: random.listOf(4, () => [random.pick(...nodeIds), random.longId()] as const),
    ...random.pick({}, { snapshot: { round, checksum: random.below(2 ** 32) } }),
  };
}

function messagesAboutVotes(random: SeededRandom, number: () => CoordNum, from: number): readonly Message[] {
  const incarnation = random.longId();
  const beat = random.below(2 ** 32);
  const data = Uint8Array.from(random.listOf(60, () => random.below(256)));
  return [
    { type: 'supplanted', refused: number(), greatest: number() },
    { type: 'converged', refused: number(), greatest: number(), round: from, committed: beat },
    { type: 'abstention', number: number(), incarnation, data },
    { type: 'rejection', number: number(), incarnation, round: from, data },
    { type: 'lead', number: number(), beat },
    { type: 'support', number: number(), incarnation, beat, committed: from, data },
  ];
}

function messagesAboutReads(random: SeededRandom, last: number): readonly Message[] {
  const query = random.below(2 ** 32);
  return [
    { type: 'readQuery', query, through: last, ...random.pick({}, { mustBid: true as const }) },
    { type: 'readAnswer', query, incarnation: random.longId(), last, isLeader: random.pick(true, false) },
  ];
}

function messagesAboutLives(random: SeededRandom): readonly Message[] {
  const incarnation = random.longId();
  const nonce = random.below(2 ** 32);
  return [
    { type: 'announce', incarnation },
    { type: 'announced', life: random.longId() },
    { type: 'challenge', incarnation, nonce },
    { type: 'response', incarnation, nonce, voted: random.pick(true, false) },
    { type: 'overlap', incarnation, nonce, life: random.longId(), voted: random.pick(true, false) },
    { type: 'occupied', incarnation },
  ];
}

/** Returns an encoded entry whose type is the empty string. Layout: format version (1), kind, id length, type length, id, payload. */
function entryOf(id: string, payload: Uint8Array): Entry {
  const idBytes = new TextEncoder().encode(id);
  const payloadAt = 4 + idBytes.length;
  const bytes = new Uint8Array(payloadAt + payload.length);
  bytes.set([1, 0, idBytes.length, 0]);
  bytes.set(idBytes, 4);
  bytes.set(payload, payloadAt);
  return { kind: 'application', id: bytes.subarray(4, payloadAt), bytes };
}

/** Returns a message with an entry for each of these payloads. */
export function proposeMessage(id: string, ...payloads: readonly Uint8Array[]): Message {
  const number: CoordNum = { counter: 7, node: 'a', life: '00112233445566778899aabbccddeeff' };
  return { type: 'propose', number, from: 1, entries: payloads.map((payload) => entryOf(id, payload)) };
}

/** Returns a message that is a few bytes longer than `bytes`. */
export function channelMessage(channel: string, bytes: Uint8Array): Message {
  return { type: 'channel', channel, bytes };
}

/** Returns messages of every type. The result depends only on the seed. */
export function messagesOf(seed: number): readonly Message[] {
  const random = new SeededRandom(seed);
  const bytes = () => Uint8Array.from(random.listOf(60, () => random.below(256)));
  const incarnation = () => random.longId();
  const maybe = <T>(value: T): T | undefined => random.pick(value, undefined);
  const nodeId = () => random.pick(...nodeIds);
  const round = () => random.pick(1, 2, 127, 128, 16_384, 2 ** 31, 2 ** 32, 2 ** 53 - 10, 1 + random.below(1e9));
  const counter = () => random.pick(0, 1, 2 ** 32, 2 ** 53 - 1, random.below(1e9));
  const number = (): CoordNum => ({ counter: counter(), node: nodeId(), life: incarnation() });
  const entry = () => entryOf(random.pick('', 'id', 'x'.repeat(100)), bytes());
  const from = round();
  const proposals = (): Proposal[] => {
    const by = number();
    return random.listOf(4, entry).map((each, index) => ({ round: from + index, number: by, entry: each }));
  };
  const seen = () => ({ incarnation: incarnation(), life: incarnation(), number: number() });
  const entries = [entry(), ...random.listOf(4, entry)];
  return [
    { type: 'prepare', number: number(), from },
    {
      type: 'promise',
      number: number(),
      incarnation: incarnation(),
      from,
      through: from + 4,
      accepted: proposals(),
      committed: from,
    },
    ...messagesAboutVotes(random, number, from),
    { type: 'propose', number: number(), from, entries, ...(from % 2 === 0 && { repeated: true }) },
    { type: 'offer', entry: entry() },
    { type: 'received', id: entry().id },
    {
      type: 'acceptance',
      number: number(),
      incarnation: incarnation(),
      from,
      to: from + 4,
      committed: 0,
      data: random.listOf(5, bytes),
    },
    { type: 'commit', number: number(), from, ids: entries.map(({ id }) => id) },
    { type: 'entries', entries: proposals(), committed: counter() },
    { type: 'fetch', from, to: from + random.below(9) },
    {
      type: 'progress',
      committed: counter(),
      retained: from,
      reply: random.pick(true, false),
      ...random.pick({}, { seen: seen() }),
    },
    { type: 'inquire', number: number(), round: from },
    ...messagesAboutReads(random, from),
    {
      type: 'meet',
      incarnation: incarnation(),
      founding: foundingOf(random, round()),
      bound: random.pick(true, false),
    },
    {
      type: 'founded',
      founding: foundingOf(random, round()),
      receiver: maybe({ since: counter(), incarnation: maybe(incarnation()) }),
      committed: counter(),
    },
    { type: 'rejoin', incarnation: incarnation(), since: maybe(counter()), attempt: 1 + random.below(300) },
    ...messagesAboutLives(random),
    { type: 'channel', channel: random.pick('delegation', '\u00e9'), bytes: bytes() },
  ];
}

/**
 * Returns the same string for equal messages, even if their properties are in a different order. A digest replaces long byte arrays.
 */
export function textOf(message: Message): string {
  return JSON.stringify(message, (_key, value: unknown) => {
    if (value instanceof Uint8Array) return value.length > 256 ? digestOf(value) : Array.from(value).join();
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
}

/** Returns the number of bytes in the entries of a message. */
export function bytesIn(message: Message): number {
  return message.type === 'propose' ? message.entries.reduce((sum, { bytes }) => sum + bytes.length, 0) : 0;
}

/** Returns the length and two different checksums of the bytes. */
function digestOf(bytes: Uint8Array): string {
  let one = 1;
  let two = 0x811c9dc5;
  for (let at = 0; at < bytes.length; at += 1) {
    const byte = bytes[at] as number;
    one = (Math.imul(one, 31) + byte) | 0;
    two = Math.imul(two ^ byte, 0x01000193);
  }
  return `${bytes.length} bytes, ${one >>> 0}, ${two >>> 0}`;
}
