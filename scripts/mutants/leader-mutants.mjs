// Bugs in the part of the protocol that runs on a leader or candidate: mandates, proposals, counting votes, and membership changes.
import { mutantsOf } from './mutants-of.mjs';

const election = [
  ...mutantsOf('packages/core/src/protocol/lead/promise-coverage.ts', [
    [
      'H70 a promise from an old incarnation counts',
      'range.incarnation === incarnation && range.from <= round',
      'range.from <= round',
    ],
    [
      'P5 a promise counts for rounds before those that it covers',
      ' && range.from <= round && round <= range.through)',
      ' && round <= range.through)',
    ],
    ['H14 a mandate covers rounds for which a promise is missing', '      held = next;\n', '      held = to;\n'],
    [
      'P5 one promise less than a majority is enough for a mandate',
      'this.covers(node, voter, round)) >= 0;',
      'this.covers(node, voter, round)) >= -1;',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/lead/election.ts', [
    ['H18 each call to step down extends the back-off', '!delayed || isWaiting', '!delayed'],
    [
      'H18 a node bids against the candidate that it has just voted for',
      'if (this.#shared.now >= this.#notBefore) this.#postpone();',
      '',
    ],
    [
      'H68 a mandate of one cluster is used in rounds of another',
      'horizon = mandate.coverage.heldThrough(epoch, horizon + 1, to);',
      'horizon = mandate.coverage.heldThrough(epochs[0] as Epoch, horizon + 1, to);',
    ],
    [
      'P6 promises for an older coordination number are counted',
      'if (mandate === undefined || !sameCoordNum(message.number, mandate.number)) return;\n    if (mandate.heardAt',
      'if (mandate === undefined) return;\n    if (mandate.heardAt',
    ],
    ['H14 a new leader ignores the proposals that promises report', 'mandate.report(incarnation, accepted);', ''],
    [
      "P1 a candidate's own promise is not written",
      'effects.persist(record === undefined ? [] : [record])',
      'effects.persist([])',
    ],
    [
      "H14 a candidate's own promise reports nothing",
      'Number.MAX_SAFE_INTEGER, accepted });',
      'Number.MAX_SAFE_INTEGER, accepted: accepted.slice(accepted.length) });',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/lead/choose-entry.ts', [
    [
      'P4 of the reported proposals, the one with the lowest number is chosen',
      'compareCoordNums(greatest.number, proposal.number) < 0',
      'compareCoordNums(greatest.number, proposal.number) > 0',
    ],
    [
      'P4 a rejected entry is dropped although it may be committed already',
      'if (isFree && rejected !== undefined) return undefined;',
      'if (rejected !== undefined) return undefined;',
    ],
    [
      'P4 a rejected entry is replaced although every majority reports it',
      'const isAvoidable = isMajorityWithout(reports.filter(isRejected));',
      'const isAvoidable = rejected !== undefined;',
    ],
    [
      'H84 an entry that may be committed already is not marked as repeated',
      'isRepeated: !isFree }',
      'isRepeated: false }',
    ],
  ]),
];

const leading = [
  ...mutantsOf('packages/core/src/protocol/lead/proposer.ts', [
    ["P7 a leader's own acceptance counts before it is durable", 'if (own.ticket > writes.durable) break;', ''],
    [
      'H87 a leader proposes more than its disk can take',
      'const openBytesMax = this.#openBytesMax(mandate);',
      'const { openBytesMax } = this.#shared.settings.tuning;',
    ],
    [
      'P5 a reported entry is proposed in a round that the mandate does not cover',
      'if (round > last || round > through) return;',
      'if (round > last) return;',
    ],
    [
      'H14 a leader proposes its own entry although another one was reported for the round',
      'if (reported !== undefined) return reported;',
      '',
    ],
    [
      'H84 a leader does not wait for the promises of the voters that rejected an entry',
      'if (this.#election.awaitsRejecters(mandate)) return;',
      '',
    ],
    ['P12 a new leader leaves gaps', 'while (mandate.next <= last) {', 'while (mandate.next < last) {'],
  ]),
  ...mutantsOf('packages/core/src/protocol/lead/open-runs.ts', [
    ['P6 a vote for one part of a run counts for the other part', 'votes: [...run.votes]', 'votes: run.votes'],
  ]),
  ...mutantsOf('packages/core/src/protocol/lead/rejections.ts', [
    [
      'H84 a leader repeats an entry that a majority rejects',
      'if (now >= decidedAt || this.#isRejected(open)) return true;',
      '',
    ],
    [
      'H84 a leader waits forever if neither acceptances nor rejections reach a majority',
      'if (now >= decidedAt || this.#isRejected(open)) return true;',
      'if (this.#isRejected(open)) return true;',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/terms/may-reject.ts', [
    ['H84 a voter rejects an entry that may be committed already', '!isRepeated && ', ''],
    ['H84 a voter rejects system entries', " && entry.kind === 'application'", ''],
  ]),
  ...mutantsOf('packages/core/src/protocol/lead/no-quorum.ts', [
    [
      'H53 a rejected entry is said to have no effect while it may still be committed',
      "effect: placed === undefined ? 'none' : 'unknown',",
      "effect: 'none',",
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/message-router.ts', [
    [
      'P6 acceptances for an older coordination number are counted',
      'if (mandate === undefined || !sameCoordNum(message.number, mandate.number)) return;\n    mandate.heardAt = this.#shared.now;\n    if (message.type',
      'if (mandate === undefined) return;\n    mandate.heardAt = this.#shared.now;\n    if (message.type',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/lead/proposal-queue.ts', [
    ['H87 a full queue keeps a member from rejoining', "if (request.entry.kind === 'rejoin') return true;", ''],
    [
      'H53 a failed append claims to have no effect although its entry was proposed',
      "return item.placed === undefined ? 'none' : 'unknown';",
      "return 'none';",
    ],
    [
      'H53 an append succeeds although its round holds a different entry',
      'sameBytes(entry.bytes, committed.bytes)',
      'sameBytes(entry.bytes, entry.bytes)',
    ],
    [
      'H20 an append accepts a no-op of another leader as its own',
      "(entry.kind !== 'noop' || sameCoordNum(under, number))",
      'true',
    ],
  ]),
];

const log = [
  ...mutantsOf('packages/core/src/protocol/state/learner.ts', [
    [
      'P12 a gap is skipped',
      'if (round === this.committed + 1) this.#advance(',
      'if (round > this.committed) this.#advance(',
    ],
    [
      'P12 after a snapshot is installed, its last entry is applied again',
      'this.#next = round + 1;',
      'this.#next = Math.max(round, 1);',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/state/window.ts', [
    [
      'P9 the window reaches one round too far',
      'Math.max(this.#reach, round + this.#concurrency)',
      'Math.max(this.#reach, round + this.#concurrency + 1)',
    ],
    [
      'H29 a membership change takes effect in rounds that were already in the window',
      'const next = this.#epochFrom(this.#reach + 1);',
      'const next = this.#epochFrom(Math.min(round + 1, this.#reach + 1));',
    ],
    [
      'P11 a late rejoin of an earlier incarnation takes effect',
      'if (this.#nodes.get(node)?.since === since) this',
      'if (this.#nodes.has(node)) this',
    ],
    [
      'H32 a member without a known incarnation governs rounds',
      'this.#members.filter((member) => isVoter(member) && this.incarnationOf(member.id) !== undefined);',
      'this.#members.filter(isVoter);',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/follow/applied-log.ts', [
    [
      'P3 a snapshot forgets accepted proposals',
      'accepted: acceptor.accepted.filter((proposal) => proposal.round > round),',
      'accepted: [],',
    ],
    ['P3 a snapshot forgets the promise', 'promised: acceptor.promised,', 'promised: undefined,'],
    ['P10 rejoins in the log are ignored', 'else window.rejoin(round, change);', ''],
  ]),
  ...mutantsOf('packages/core/src/protocol/identity/founder.ts', [
    ['P10 a bond is not written', "effects.persist([{ type: 'bind', founding }])", 'effects.persist([])'],
    [
      'P10 a node reports its bond before the bond is durable',
      'return this.#bond !== undefined && this.#bondTicket <= this.#shared.writes.durable;',
      'return this.#bond !== undefined;',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/follow/fetcher.ts', [
    [
      'H57 P11 a repeated answer triggers the next request',
      '!entries.some(({ round }) => round === asked.from)',
      'entries.length === 0',
    ],
    [
      'H9 a node with a rolled-back disk is not told which votes it has lost',
      'if (seen !== undefined) this.#shared.checkVote(sender.id, seen);',
      '',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/calls/reads.ts', [
    [
      'H19 a voter leaves accepted entries out of its answer to a read',
      'Math.max(this.#shared.acceptor.last, this.#shared.learner.greatest)',
      'this.#shared.learner.greatest',
    ],
    [
      'H19 a read does not wait until the committed entries are applied',
      'needed <= window.applied',
      'needed <= this.#shared.learner.committed',
    ],
    [
      'H19 a read needs the answer of only one voter',
      "valueOfMajority(epoch, 'least', (id) => {",
      "valueOfMajority({ ...epoch, members: epoch.members.filter(({ id }) => answers.has(id)).slice(0, 1) }, 'least', (id) => {",
    ],
    ['H20 an answer to an earlier query counts for a read', 'if (query.id > id) break;', ''],
    [
      'H20 an answer to a former life of the node counts for a read',
      'this.#lastId === undefined || id > this.#lastId',
      'false as boolean',
    ],
    ['H30 a read asks only the cluster of the next round', 'of window.epochs)', 'of window.epochs.slice(0, 1))'],
    [
      'P10 an answer to a read counts under any incarnation',
      '? answer : undefined;',
      '? { ...answer, incarnation: epoch.incarnations.get(id) as string } : undefined;',
    ],
    ['P15 a node answers reads before it may vote', 'if (isConfirmed) effects', 'effects'],
  ]),
  ...mutantsOf('packages/core/src/node/read-state.ts', [
    [
      'H19 a linearizable read does not ask the other nodes',
      'if (isLinearizable) await core.readQueue.wait(signal);',
      '',
    ],
  ]),
  ...mutantsOf('packages/core/src/node/runtime/driver.ts', [
    [
      'H3 the node does not wait for its storage',
      'const append = async (): Promise<void> => this.#parts.storage.append(records);',
      'const append = async (): Promise<void> => void this.#parts.storage.append(records).catch(() => {});',
    ],
    [
      'H3 effects that must wait for a write are carried out immediately',
      'for (const effect of then) this.#afterWrite.push(effect);',
      'for (const effect of then) this.#perform(effect);',
    ],
  ]),
];

export const leaderMutants = [...election, ...leading, ...log];
