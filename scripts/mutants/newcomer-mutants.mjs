// Bugs that give a vote to a member without the state, or that keep a new member from its vote.
import { mutantsOf } from './mutants-of.mjs';

const core = 'packages/core/src';
const missing = ['core', 'node/missing-decorations'];

const advance = ['core', 'node/advance-votes'];
const table = ['paxakos', 'campaigns/changes'];
const joins = ['paxakos', 'campaigns/joins'];

export const newcomerMutants = [
  ...mutantsOf(
    `${core}/protocol/lead/proposer.ts`,
    [['H76 a voter that was added again gets no proposals', '=> incarnations.has(id))', '=> false)']],
    ['core', 'node/members'],
  ),
  ...mutantsOf(
    `${core}/protocol/identity/advance-votes.ts`,
    [
      [
        'P10 no new member gets an advance vote',
        'if (this.#requests.size === 0) return;',
        'if (this.#requests.size >= 0) return;',
      ],
      ['P10 each new member gets an advance vote', 'mayGrant && window.keepsMajorityWith(node) &&', 'mayGrant &&'],
    ],
    table,
  ),
  ...mutantsOf(
    `${core}/protocol/identity/advance-votes.ts`,
    [['P10 two advance votes raise the majority', ' && !this.#granter.isChangePending()', '']],
    advance,
  ),
  ...mutantsOf(
    `${core}/protocol/state/window.ts`,
    [['P10 an advance vote replaces a voter', 'return allStay &&', 'return (allStay || isNew) &&']],
    advance,
  ),
  ...mutantsOf(
    `${core}/protocol/state/shared-state.ts`,
    [
      [
        'P10 a new member counts as caught up by the rounds that it has fetched',
        'Math.min(learner.committed, window.applied)',
        'Math.max(learner.committed, window.applied)',
      ],
      [
        'P10 a new member reports the rounds that it has fetched in founded',
        'founding, reportedRound: committed }',
        'founding, learner: { committed } }',
      ],
    ],
    joins,
  ),
  ...mutantsOf(
    `${core}/protocol/state/shared-state.ts`,
    [
      [
        'P10 a returning member counts as caught up by its former vote',
        'window.epochEnd(epoch.from) > learner.committed',
        'learner.committed >= 0',
      ],
    ],
    ['core', 'node/outdated'],
  ),
  ...mutantsOf(
    `${core}/protocol/message-router.ts`,
    [
      [
        'P10 a member that returns with its old disk is not told to ask',
        'this.#roles.rejoining.invite(sender.id);',
        '',
      ],
    ],
    joins,
  ),
  ...mutantsOf(
    `${core}/protocol/identity/rejoining.ts`,
    [
      [
        'P10 a member that returns with its old disk asks for no vote',
        'return isListed && (',
        'return !isListed && isListed && (',
      ],
    ],
    joins,
  ),
  ...mutantsOf(
    `${core}/node/members/needed-voters.ts`,
    [
      [
        'P10 a removal overlooks the other removals of its node',
        'this.#isBeingRemoved(id)).length',
        'this.#isBeingRemoved(id)).length * 0',
      ],
    ],
    advance,
  ),
  ...mutantsOf(
    `${core}/node/members/needed-voters.ts`,
    [
      [
        'P10 a removal leaves the majority to an advance voter',
        'return able.length - lost',
        'return remaining.length - lost',
      ],
      ['P10 a removal overlooks the advance vote that another one allows', 'unapplied.size > 0', 'unapplied.size < 0'],
      ['P10 a removal overlooks the new member of a replacement', ', ...added])', '])'],
    ],
    joins,
  ),
  ...mutantsOf(
    `${core}/node/members/newcomers.ts`,
    [
      [
        'P10 the versions of an advance voter are unknown',
        'return isJoining ?',
        'return isJoining && sender.id === "" ?',
      ],
    ],
    joins,
  ),
  ...mutantsOf(
    `${core}/node/members/cluster-members.ts`,
    [
      [
        'P10 a replacement resolves before the advance vote',
        'this.#governs && !isVoteDue()',
        'this.#governs && isVoteDue !== undefined',
      ],
      [
        'P10 a learner is promoted many bytes behind',
        'passes.isOver(committed, view.learner.committed,',
        'passes.isOver(committed, 0,',
      ],
    ],
    joins,
  ),
  ...mutantsOf(
    `${core}/node/members/change-queue.ts`,
    [['P10 an addition overtakes the removal of the same node', 'return !isBehind;', 'return true;']],
    joins,
  ),
  ...mutantsOf(
    `${core}/node/members/change-queue.ts`,
    [
      ['P10 the changes of one node are reordered', '!each.isHeld && !isBehind', 'each === call'],
      ['P10 a held removal holds up that of the awaited voter', 'call.isHeld = !isOver();', ''],
    ],
    advance,
  ),
  ...mutantsOf(
    `${core}/protocol/terms/catch-up-passes.ts`,
    [['P10 a new member votes after its first pass', 'ms <= retransmitMs * this.#shortFactor', 'ms > -retransmitMs']],
    joins,
  ),
  ...mutantsOf(
    'packages/decorations/catch-up/src/snapshot-exchange.ts',
    [['P10 a new member asks only the founders for a snapshot', 'this.#host.peersAhead', '[]']],
    joins,
  ),
  ...mutantsOf(
    `${core}/node/node-core.ts`,
    [
      [
        'P15 a failed node answers questions about its formats',
        'if (!this.#started || this.driver.halted) return;',
        'if (!this.#started) return;',
      ],
    ],
    ['paxakos', 'campaigns/order-readers'],
  ),
  ...mutantsOf(
    `${core}/protocol/identity/rejoining.ts`,
    [
      [
        'P10 a new member asks for its vote before it has joined',
        'isAdvance ? advanceSince(fact) : fact.since',
        'isAdvance && founding ? advanceSince(fact) : fact.since',
      ],
      ['P10 the leader gives a vote to a new member that is stranded', 'lacked < this.#fetcher.retained', 'lacked < 0'],
      [
        'P10 a new member asks for its vote before it has caught up',
        'this.#passes.isOver(window.applied, end,',
        'this.#passes.isOver(window.applied, 0,',
      ],
    ],
    missing,
  ),
  ...mutantsOf(
    `${core}/node/health/own-problems.ts`,
    [
      [
        'P10 a stranded node is healthy',
        'if (stranded !== undefined) return stranded;\n  if (isMember',
        'if (isMember',
      ],
    ],
    missing,
  ),
];
