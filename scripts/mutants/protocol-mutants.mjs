// Bugs in the part of the protocol that runs on a voter: coordination numbers, promises, acceptances, and answers that are sent before
// the vote is durable.
import { mutantsOf } from './mutants-of.mjs';

const acceptor = mutantsOf('packages/core/src/protocol/state/acceptor.ts', [
  [
    'P2 an acceptor does not refuse lower numbers',
    'return this.#promised !== undefined && compareCoordNums(number, this.#promised) < 0;',
    'return false;',
  ],
  [
    'P1 a promise is not written',
    "this.#raise(number);\n    return { type: 'promise', number };",
    'this.#raise(number);\n    return undefined;',
  ],
  [
    'P2 after an acceptance, the voter still accepts lower numbers',
    'this.#raise(number);\n    for (let index = 0; index < entries.length; index += 1) {\n      const round',
    'for (let index = 0; index < entries.length; index += 1) {\n      const round',
  ],
  [
    'P3 a promise does not report the proposal of its first round',
    'if (proposal.round < from) continue;',
    'if (proposal.round <= from) continue;',
  ],
  [
    'H14 a promise with only some of the proposals claims to cover one round too many',
    'return { accepted, through: proposal.round - 1 };',
    'return { accepted, through: proposal.round };',
  ],
  [
    'P1 a restart forgets the promise that an acceptance implies',
    'this.#raise(number);\n    for (let index = Math.max(0, committed + 1 - from)',
    'for (let index = Math.max(0, committed + 1 - from)',
  ],
  [
    'P1 a restart forgets a promise',
    "if (record.type === 'promise' && !this.refuses(record.number)) this.#raise(record.number);",
    "if (record.type === 'promise') this.observe(record.number);",
  ],
  [
    'P3 a restart forgets the accepted proposals in the snapshot',
    'for (const proposal of accepted) this.#keep(proposal);',
    '',
  ],
]);

const numbers = [
  ...mutantsOf('packages/core/src/protocol/terms/coord-num.ts', [
    ['H15 counters are compared the wrong way round', 'return a.counter - b.counter;', 'return b.counter - a.counter;'],
    [
      'H69 two coordination numbers with equal counters are considered equal, even if they belong to different nodes',
      'if (a.node !== b.node) return a.node < b.node ? -1 : 1;\n  if (a.life !== b.life) return a.life < b.life ? -1 : 1;',
      '',
    ],
    [
      'H15 the lower of two numbers counts as the higher',
      'return compareCoordNums(a, b) >= 0 ? a : b;',
      'return compareCoordNums(a, b) <= 0 ? a : b;',
    ],
    [
      'P4 a node bids again with the same number',
      'counter: (greatest?.counter ?? 0) + 1,',
      'counter: greatest?.counter ?? 1,',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/terms/quorum.ts', [
    [
      'H11 half a cluster counts as a majority',
      'return Math.floor(members / 2) + 1;',
      'return Math.ceil(members / 2);',
    ],
    [
      'H11 a majority is one vote too small',
      'return Math.floor(members / 2) + 1;',
      'return Math.max(1, Math.floor(members / 2));',
    ],
    [
      'P10 an acceptance from an old incarnation counts',
      'return epoch.incarnations.get(node) === incarnation;',
      'return epoch.incarnations.has(node);',
    ],
    ['H12 a repeated acceptance counts again', ' || votes.includes(node)) return false;', ') return false;'],
  ]),
];

const acceptorHandler = mutantsOf('packages/core/src/protocol/follow/acceptor-handler.ts', [
  [
    'P1 a promise is sent before it is durable',
    'else effects.persist([record], [{ type: ',
    'else effects.send([sender], reply), effects.persist([record], [{ type: ',
  ],
  [
    'P1 an acceptance is sent before it is durable',
    "effects.persist([record], [{ type: 'send', to: [sender], message }]);",
    'effects.persist([record]);\n      effects.send([sender], message);',
  ],
  [
    'P1 a repeated promise is sent before it is durable',
    'if (record === undefined) effects.sendDurably(sender, reply);',
    'if (record === undefined) effects.send([sender], reply);',
  ],
  [
    'P1 a repeated acceptance is sent before it is durable',
    "effects.sendDurably(sender, { type: 'acceptance',",
    "effects.send([sender], { type: 'acceptance',",
  ],
  [
    'P2 a proposal below the promise is not refused',
    'if (acceptor.refuses(number)) return this.#supplant(sender, number);\n    const fresh',
    'const fresh',
  ],
  [
    'P2 a prepare below the promise is not refused',
    'if (acceptor.refuses(number)) return this.#supplant(sender, number);\n    if (from <=',
    'if (from <=',
  ],
  [
    'P2 a heartbeat below the promise is answered',
    'if (acceptor.refuses(number)) return this.#supplant(sender, number);\n    const vote',
    'const vote',
  ],
  [
    'P8 a commit by id commits a different proposal',
    'held === undefined ||\n        !sameCoordNum(held.number, number) ||\n        !sameBytes(held.entry.id, ids[index] as Uint8Array)',
    'held === undefined',
  ],
]);

const heartbeats = mutantsOf('packages/core/src/protocol/lead/heartbeat.ts', [
  ['H47 a leader that can propose nothing keeps its heartbeats', ' || writes.isStuck(now)', ''],
  [
    'P10 the answer from an old incarnation supports a leader',
    ': support.answers.get(id))',
    ': support.answers.get(id) && { ...own, ...support.answers.get(id), incarnation: epoch.incarnations.get(id) as string })',
  ],
]);

const writes = mutantsOf('packages/core/src/protocol/state/effect-buffer.ts', [
  [
    'P1 an answer does not wait until earlier writes are durable',
    'if (this.#writes.isEmpty) this.send([to], message);',
    'if (!this.#writes.isFull) this.send([to], message);',
  ],
]);

export const protocolMutants = [...acceptor, ...numbers, ...acceptorHandler, ...heartbeats, ...writes];
