// All changes of the members that the table lists, and all failures that can interrupt them.
import type { Members } from '@paxakos/core';
import type { ChangingCluster } from './changing-cluster.ts';

/**
 * The moments of a change, in their order.
 *
 * - `called`: the entry of the change is on its way to the voters.
 * - `listed`: the caller has applied that entry, and the change is not in effect yet.
 * - `resolved`: the call has resolved. Unless the story says otherwise, the new members start next.
 * - `started`: the new members have run for half a second, and have not joined yet.
 * - `fetching`: the first new member, which is usually `n`, has received a part of the snapshot.
 * - `fetched`: `n` has installed the snapshot.
 * - `voting`: `n` votes.
 * - `later`: `n` has voted for a second, and `m`, whose link is slower, is still fetching.
 */
export type Phase = 'called' | 'listed' | 'resolved' | 'started' | 'fetching' | 'fetched' | 'voting' | 'later';

/** One change of one cluster. Node `a` leads, and makes the call. */
export interface Story {
  readonly title: string;
  readonly founders: readonly string[];
  /** A founder that is dead before the change begins. */
  readonly dead: string | undefined;
  readonly newcomers: readonly string[];
  readonly phases: readonly Phase[];
  /** True if the new members run before the call. */
  readonly startsFirst?: boolean;
  /** True if no node has the `catchUp` decoration, so that the new members cannot get the state. */
  readonly isStranded?: boolean;
  /** True if the code of the new members lacks a type of entry. They fetch the whole log before the call, and cannot apply it. */
  readonly isOutdated?: boolean;
  prepare?(members: Members, cluster: ChangingCluster): Promise<void>;
  call(members: Members): Promise<unknown>;
}

export interface Failure {
  readonly phase: Phase;
  readonly node: string;
  readonly kind: 'dies' | 'restarts';
}

const ofCall = ['called', 'listed', 'resolved'] as const;
const ofJoin = [...ofCall, 'started', 'fetching', 'fetched', 'voting'] as const;

function storiesOf(count: number, hasDead: boolean): readonly Story[] {
  const founders = 'abcde'.split('').slice(0, count);
  const leaving = count === 1 ? 'a' : 'b';
  // With fewer than three voters, the log refuses a replacement that is not forced.
  const force = count < 3;
  const replacing = `${force ? 'force to replace' : 'replace'} ${leaving} by n`;
  const add = (members: Members) => members.add('n');
  const replace = (members: Members) => members.replace(leaving, 'n', { force });
  const story = (title: string, call: Story['call'], more: Partial<Story> = {}): Story => ({
    title: `${founders.join(' ')}${hasDead ? ', b is dead' : ''}: ${title}`,
    founders,
    dead: hasDead ? 'b' : undefined,
    newcomers: ['n'],
    phases: ofJoin,
    call,
    ...more,
  });
  const stranded = { isStranded: true, phases: ['started'] } as const;
  return [
    story('add n', add),
    story('add n, which cannot get the state', add, stranded),
    story('add n and m', (members) => add(members).then(() => members.add('m')), {
      newcomers: ['n', 'm'],
      phases: [...ofJoin, 'later'],
    }),
    story(replacing, replace),
    story(`${replacing}, which runs already`, replace, { startsFirst: true, phases: ofCall }),
    story(`${replacing}, which cannot get the state`, replace, stranded),
    story(`remove ${leaving}`, (members) => members.remove(leaving), { newcomers: [], phases: ofCall }),
    story('promote the learner n', (members) => members.promote('n'), {
      prepare: (members) => members.add({ id: 'n', votes: false }),
      startsFirst: true,
      phases: ['called', 'fetching', 'fetched', 'listed', 'resolved'],
    }),
  ];
}

const afterDeathOfB = { founders: ['a', 'b', 'c'], dead: 'b' } as const;

/** New members whose log does not tell them that they have been added. */
const unawareStories: readonly Story[] = [
  {
    ...afterDeathOfB,
    title: 'a b c, b is dead: replace b by n, which cannot apply the log, and remove c',
    newcomers: ['n'],
    phases: ['called'],
    startsFirst: true,
    isOutdated: true,
    prepare: (members) => members.replace('b', 'n'),
    call: (members) => members.remove('c'),
  },
  {
    ...afterDeathOfB,
    title: 'a b c, b is dead: remove b, and add it again with its old disk',
    newcomers: ['b'],
    phases: ofJoin,
    prepare: (members, cluster) => members.remove('b').then(() => cluster.writeState(600_000)),
    call: (members) => members.add('b'),
  },
];

/** With one or two voters, a dead one leaves no majority that could commit a change. So one such story stands for all. */
export const stories: readonly Story[] = [
  ...storiesOf(1, false),
  ...storiesOf(2, false),
  { ...(storiesOf(2, true)[0] as Story), phases: [] },
  ...[3, 5].flatMap((count) => [...storiesOf(count, false), ...storiesOf(count, true)]),
  ...unawareStories,
];

/** Returns each failure of each node in each phase. */
export function failuresOf({ dead, founders, newcomers, phases, startsFirst }: Story): readonly Failure[] {
  return phases.flatMap((phase) => {
    const haveStarted = startsFirst || !(ofCall as readonly Phase[]).includes(phase);
    const nodes = [...founders.filter((id) => id !== dead), ...(haveStarted ? newcomers : [])];
    return nodes.flatMap((node) => (['dies', 'restarts'] as const).map((kind) => ({ phase, node, kind })));
  });
}
