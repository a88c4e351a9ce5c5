// Bugs in the code that checks the identity of clusters, members, incarnations and lives (see the glossary).
import { mutantsOf } from './mutants-of.mjs';

export const identityMutants = [
  ...mutantsOf('packages/core/src/protocol/message-filter.ts', [
    [
      'P13 a node accepts messages from another cluster',
      'if (sender.cluster !== clusterId) return this.#reportForeign(sender);',
      '',
    ],
    [
      'P14 a node treats messages from strangers like those of members',
      'if (this.#shared.knows(sender.id)) return this.#isPlausible(sender, message);',
      'return this.#isPlausible(sender, message);',
    ],
    [
      'P16 a voter accepts a proposal whose number belongs to another proposer',
      'return number.node === id && number.life === life;',
      'return true;',
    ],
    [
      'H9 a sole voter does not notice that its disk was rolled back',
      "if (message.type === 'entries') this.#checkOwnVotes(sender, message.entries);",
      '',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/follow/fetcher.ts', [
    [
      'P14 a node still asks a stranger after the members answer again',
      'return this.#shared.knows(id) || isGiven || this.isAlone;',
      'return isGiven || !isGiven || this.#shared.knows(id);',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/identity/rejoining.ts', [
    [
      'P15 an incarnation counts as dead because of a single challenge that it left unanswered long ago',
      'if (isRecent && known.incarnation === incarnation && ',
      'if (known?.incarnation === incarnation && ',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/identity/forced-voting.ts', [
    [
      'P10 a node adopts the incarnation of another storage without being forced',
      ' || !shared.settings.createdIncarnation(incarnation)',
      '',
    ],
    ['P15 a forced node returns to its own incarnation without announcing itself', 'shared.isConfirmed = false;', ''],
  ]),
  ...mutantsOf('packages/core/src/protocol/identity/lives.ts', [
    [
      'P15 a new life is acknowledged without a challenge to its incarnation',
      'const tracked = this.#note(sender, incarnation);\n    this.#challenge(tracked);\n',
      'this.#note(sender, incarnation);\n    this.#acknowledge(sender);\n',
    ],
    [
      'P15 a life votes before a majority has answered',
      'id === this.#shared.self.id || this.#knownBy.has(id));',
      'id !== undefined);',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/follow/acceptor-handler.ts', [
    [
      'H77 an entry that a node already knows raises the counter of the node',
      'if (!learner.learn(round, number, entry)) continue;',
      'acceptor.observe(number);\n      if (!learner.learn(round, number, entry)) continue;',
    ],
    [
      'H81 a node keeps proposals without a limit on their size',
      'const isFull = acceptor.bytes > openBytesMax * 2 && !isNeeded;',
      'const isFull = isNeeded && false;',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/lead/proposer.ts', [
    [
      'P6 the voters of the first round of a run decide all rounds of the run',
      'const end = Math.min(last, window.epochEnd(first));',
      'const end = last;',
    ],
    [
      'P8 a leader stores a commit without the entry',
      'if (entries.every((_, at) => acceptor.holds(from + at, number)))',
      'if (acceptor !== undefined)',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/follow/applied-log.ts', [
    [
      'P3 a snapshot omits accepted proposals that are committed but not applied',
      `accepted: acceptor.accepted.filter((proposal) => proposal.round > round),
      // The snapshot replaces the records of these committed entries, and the other members that know them may be removed soon.
      committed,`,
      `accepted: acceptor.accepted.filter((proposal) => proposal.round > learner.committed),
      committed: committed.filter((proposal) => proposal.round > learner.committed),`,
    ],
    [
      'P12 a snapshot omits committed entries that are not applied',
      'const committed = learner.after(round);',
      'const committed = learner.after(Number.MAX_SAFE_INTEGER);',
    ],
  ]),
  ...mutantsOf('packages/core/src/node/start-core.ts', [
    [
      'P10 a node that recovers adopts the incarnation in its own old snapshot',
      "const isResumed = starting.as === 'resume' && snapshot !== undefined;",
      "const isResumed = starting.as !== 'founder' && snapshot?.image.node === options.id;",
    ],
  ]),
  ...mutantsOf('packages/core/src/node/runtime/read-history.ts', [
    [
      'P8 a node serves accepted proposals as committed entries',
      'accepted.set(proposal.round, proposal);',
      'keep(proposal);',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/message-router.ts', [
    [
      'P10 a learner is promoted because of a proof from before its restart',
      'this.#shared.peers.noteLife(from.id, from.life);',
      '',
    ],
  ]),
  ...mutantsOf('packages/core/src/node/members/cluster-members.ts', [
    [
      'P10 a learner is promoted although it has lost its incarnation',
      'if (!isProven || proven.at < startedAt || behind',
      'if (behind',
    ],
  ]),
];
