import * as fc from 'fast-check';
import type {
  CoordNum,
  Founding,
  Incarnations,
  Member,
  MemberFact,
  Message,
  NodeInfo,
  Proposal,
} from '../../src/contracts/index.ts';
import type { MemberChange } from '../../src/contracts/member-change.ts';
import type { Entry } from '../../src/contracts/message.ts';
import { makeEntry } from '../../src/formats/entry.ts';

const safeMax = Number.MAX_SAFE_INTEGER;

/** Generates small rounds, large rounds, and the last few possible rounds (H63). */
export const round: fc.Arbitrary<number> = fc.oneof(
  fc.integer({ min: 1, max: 300 }),
  fc.maxSafeNat().map((value) => Math.max(1, value)),
  fc.integer({ min: 0, max: 3 }).map((less) => safeMax - less),
);
export const committed: fc.Arbitrary<number> = fc.oneof(fc.constant(0), round);
export const bytes: fc.Arbitrary<Uint8Array> = fc.uint8Array({ maxLength: 40 }).map((array) => new Uint8Array(array));
export const nodeId: fc.Arbitrary<string> = fc.oneof(
  fc.string({ minLength: 1, maxLength: 8 }),
  fc.string({ unit: 'grapheme', minLength: 1, maxLength: 10 }),
);
export const incarnation: fc.Arbitrary<string> = fc
  .uint8Array({ minLength: 16, maxLength: 16 })
  .map((array) => Array.from(array, (byte) => byte.toString(16).padStart(2, '0')).join(''));
export const number: fc.Arbitrary<CoordNum> = fc.record({
  counter: fc.maxSafeNat(),
  node: nodeId,
  life: incarnation,
});
export const node: fc.Arbitrary<NodeInfo> = fc.record(
  { id: nodeId, address: fc.string({ maxLength: 90 }) },
  { requiredKeys: ['id'] },
);
const member: fc.Arbitrary<Member> = fc
  .tuple(node, fc.boolean())
  .map(([info, votes]) => (votes ? info : { ...info, votes }));
export const members: fc.Arbitrary<Member[]> = fc.uniqueArray(member, { maxLength: 4, selector: ({ id }) => id });
export const concurrency: fc.Arbitrary<number> = fc.integer({ min: 1, max: 65_536 });
export const fact: fc.Arbitrary<MemberFact> = fc.record({
  since: committed,
  incarnation: fc.option(incarnation, { nil: undefined }),
});
const named = { node: nodeId, since: committed, force: fc.boolean() };

/** Generates membership changes of every type. */
export const memberChange: fc.Arbitrary<MemberChange> = fc.oneof(
  fc.record({ type: fc.constant('add' as const), member }),
  fc.record({ type: fc.constantFrom('remove' as const, 'promote' as const), ...named }),
  fc.record({ type: fc.constant('replace' as const), member, ...named }),
  fc.record({
    type: fc.constant('setAddress' as const),
    node: nodeId,
    address: fc.option(fc.string({ maxLength: 90 }), { nil: undefined }),
  }),
  fc.record({ type: fc.constant('setConcurrency' as const), concurrency }),
);
export const entry: fc.Arbitrary<Entry> = fc
  .record({
    kind: fc.constantFrom('application', 'noop', 'rejoin', 'members'),
    id: fc.uint8Array({ maxLength: 255 }),
    type: fc.uint8Array({ maxLength: 255 }),
    payload: bytes,
  })
  .map(({ kind, id, payload, type }) => makeEntry(kind as Entry['kind'], id, payload, type));

const proposalRun: fc.Arbitrary<Proposal[]> = fc
  .record({ from: round, number, entries: fc.array(entry, { minLength: 1, maxLength: 4 }) })
  .map(({ from, number, entries }) => {
    const start = Math.min(from, safeMax - entries.length + 1);
    return entries.map((entry, index) => ({ round: start + index, number, entry }));
  });
export const proposals: fc.Arbitrary<Proposal[]> = fc.array(proposalRun, { maxLength: 3 }).map((runs) => runs.flat());
export const incarnations: fc.Arbitrary<Incarnations> = fc.array(fc.tuple(nodeId, incarnation), { maxLength: 4 });
export const founding: fc.Arbitrary<Founding> = fc.record(
  { members, concurrency, incarnations, snapshot: fc.record({ round, checksum: fc.nat(0xffffffff) }) },
  { requiredKeys: ['members', 'concurrency', 'incarnations'] },
);
/** Generates the first and the last round of a run. */
const rounds = fc.tuple(round, round).map(([a, b]) => ({ from: Math.min(a, b), to: Math.max(a, b) }));

function runOf<T>(items: fc.Arbitrary<T>): fc.Arbitrary<{ from: number; items: T[] }> {
  return fc
    .record({ from: round, items: fc.array(items, { minLength: 1, maxLength: 5 }) })
    .map(({ from, items }) => ({ from: Math.min(from, safeMax - items.length + 1), items }));
}

const type = <T extends string>(value: T): fc.Arbitrary<T> => fc.constant(value);

/** One generator for each type of message. */
export const messages: { readonly [Type in Message['type']]: fc.Arbitrary<Extract<Message, { readonly type: Type }>> } =
  {
    prepare: fc.record({ type: type('prepare'), number, from: round }),
    promise: fc.record({ number, incarnation, accepted: proposals, committed }).map(({ accepted, ...rest }) => {
      const inside = accepted.map((proposal) => proposal.round);
      const from = Math.min(7, ...inside);
      const through = Math.max(7, ...inside);
      return { type: 'promise' as const, ...rest, from, through, accepted };
    }),
    supplanted: fc.record({ type: type('supplanted'), refused: number, greatest: number }),
    converged: fc.record({ type: type('converged'), refused: number, greatest: number, round, committed }),
    abstention: fc.record({ type: type('abstention'), number, incarnation, data: bytes }),
    propose: fc
      .record({ number, run: runOf(entry), repeated: fc.constantFrom({}, { repeated: true as const }) })
      .map(({ number, run, repeated }) => {
        return { type: 'propose' as const, number, from: run.from, entries: run.items, ...repeated };
      }),
    offer: fc.record({ type: type('offer'), entry }),
    received: fc.record({ type: type('received'), id: fc.uint8Array({ maxLength: 255 }) }),
    acceptance: fc
      .record({ number, incarnation, rounds, committed, data: fc.array(bytes, { maxLength: 4 }) })
      .map(({ rounds: { from, to }, data, ...rest }) => ({
        type: 'acceptance' as const,
        ...rest,
        from,
        to,
        data: data.slice(0, Math.min(4, to - from + 1)),
      })),
    rejection: fc.record({ type: type('rejection'), number, incarnation, round, data: bytes }),
    commit: fc
      .record({
        number,
        run: runOf(fc.uint8Array({ maxLength: 255 }).map((array) => new Uint8Array(array))),
        vote: fc.option(fc.record({ incarnation, accepted: round })),
      })
      .map(({ number, run, vote }) => ({
        type: 'commit' as const,
        number,
        from: run.from,
        ids: run.items,
        ...(vote && { vote }),
      })),
    lead: fc.record({ type: type('lead'), number, beat: fc.maxSafeNat() }),
    support: fc.record({ type: type('support'), number, incarnation, beat: fc.maxSafeNat(), committed, data: bytes }),
    entries: fc.record({ type: type('entries'), entries: proposals, committed }),
    fetch: rounds.map(({ from, to }) => ({ type: 'fetch' as const, from, to })),
    progress: fc.record(
      {
        type: type('progress'),
        committed,
        retained: round,
        reply: fc.boolean(),
        partial: fc.constant(true as const),
        seen: fc.record({ incarnation, life: incarnation, number }),
      },
      { requiredKeys: ['type', 'committed', 'retained', 'reply'] },
    ),
    inquire: fc.record({ type: type('inquire'), number, round }),
    readQuery: fc.record(
      { type: type('readQuery'), query: committed, through: committed, mustBid: fc.constant(true as const) },
      { requiredKeys: ['type', 'query', 'through'] },
    ),
    readAnswer: fc.record({
      type: type('readAnswer'),
      query: committed,
      incarnation,
      last: committed,
      isLeader: fc.boolean(),
    }),
    meet: fc.record({ type: type('meet'), incarnation, founding, bound: fc.boolean() }),
    founded: fc.record({ type: type('founded'), founding, receiver: fc.option(fact, { nil: undefined }), committed }),
    rejoin: fc.record({
      type: type('rejoin'),
      incarnation,
      since: fc.option(committed, { nil: undefined }),
      attempt: round,
    }),
    announce: fc.record({ type: type('announce'), incarnation }),
    announced: fc.record({ type: type('announced'), life: incarnation }),
    challenge: fc.record({ type: type('challenge'), incarnation, nonce: fc.maxSafeNat() }),
    response: fc.record({ type: type('response'), incarnation, nonce: fc.maxSafeNat(), voted: fc.boolean() }),
    overlap: fc.record({
      type: type('overlap'),
      incarnation,
      nonce: fc.maxSafeNat(),
      life: incarnation,
      voted: fc.boolean(),
    }),
    occupied: fc.record({ type: type('occupied'), incarnation }),
    channel: fc.record({ type: type('channel'), channel: fc.string({ maxLength: 60 }), bytes }),
  };

export const message: fc.Arbitrary<Message> = fc.oneof(...Object.values(messages));
