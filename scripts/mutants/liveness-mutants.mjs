// Bugs in the code that keeps a majority working on slow disks and bad links.
import { mutantsOf } from './mutants-of.mjs';

const core = 'packages/core/src';
const monitor = 'packages/decorations/ensure-leadership/src';
const transcripts = ['decorations/ensure-leadership', 'transcripts'];
const surveys = ['decorations/ensure-leadership', 'link-survey'];
const strained = ['paxakos', 'campaigns/strains'];

export const livenessMutants = [
  ...mutantsOf(
    `${core}/protocol/identity/rejoining.ts`,
    [
      [
        'H56 each rejoin of a follower deposes the leader',
        'const grantsPerDeposal = 5;',
        'const grantsPerDeposal = 1;',
      ],
      ['P10 a member that the leader does not hear never votes', 'request.grants += 1;', 'request.grants = 1;'],
    ],
    strained,
  ),
  ...mutantsOf(
    `${core}/protocol/terms/resend.ts`,
    [['P11 resends keep step with a flapping link', 'const shrinkFactor = 0.7;', 'const shrinkFactor = 1;']],
    ['core', 'protocol/rules-proposer'],
  ),
  ...mutantsOf(
    `${core}/protocol/follow/acceptor-handler.ts`,
    [
      [
        'P1 support does not wait for its promise',
        'sameCoordNum(writes.promised, reply.number)',
        'record === undefined && writes !== undefined',
      ],
    ],
    ['core', 'protocol/rules-heartbeat', 'protocol/rules-proposer'],
  ),
  ...mutantsOf(
    `${core}/node/runtime/pace-meter.ts`,
    [['H18 a bid of a slow cluster gets no more time', 'const roundsPerAttempt = 4;', 'const roundsPerAttempt = 0;']],
    ['paxakos', 'pace'],
  ),
  ...mutantsOf(
    `${monitor}/failure-detector.ts`,
    [
      ['H56 a node that alone misses the leader bids', 'missing.length * 2 > voters.length', 'missing.length > 0'],
      ['H56 a voter of unknown formats counts as having no leader', "? 'vacant' : 'free'", "? 'vacant' : 'vacant'"],
      ['H18 a node waits for a candidate that has given up', 'if (answer.misses > questions)', 'if (false)'],
      ['H18 two nodes wait for the failed bid of each other', 'member === this.#signs.candidate', 'false'],
      ['H56 a leader that has yielded bids again', ' && !this.#survey.isStandingAside(this.#now)', ''],
      ['H56 equal losses on all links cause elections', ' + this.#survey.lossMs(this.#now);', ';'],
      ['H56 a pause of this process counts as silence of the leader', 'inquiry.resumedAt = this.#now;', ''],
    ],
    transcripts,
  ),
  ...mutantsOf(
    `${monitor}/link-survey.ts`,
    [['H47 a node stands aside for nodes that cannot lead', ' && now < this.#yields.holdsUntil', '']],
    surveys,
  ),
  ...mutantsOf(
    `${monitor}/read-proxy.ts`,
    [['P11 a read through a peer is stale', "consistency: 'linearizable'", "consistency: 'stale'"]],
    strained,
  ),
  ...mutantsOf(
    'packages/decorations/delegation/src/relay.ts',
    [['P14 a relay takes an envelope from any sender', ' || this.#memberOf(path[at - 1])?.id !== sender.id', '']],
    ['decorations/delegation', 'relay'],
  ),
];
