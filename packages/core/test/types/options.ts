// Tests of the types of a node's options: combinations that must compile, and others that must not.
import { type AnyState, createNode, type NodeOptions, type Snapshot, type State } from '../../src/index.ts';
import { memoryNetwork } from '../../src/memory/index.ts';
import { Ledger, ledgers, type Op } from '../node/test-state.ts';

const transport = memoryNetwork().transport('a');
const state = ledgers();
const members = [{ id: 'a' }];
const needed: Pick<NodeOptions<Ledger>, 'id' | 'members' | 'state' | 'transport'> = {
  id: 'a',
  members,
  state,
  transport,
};

/** Valid options first, then invalid ones. */
export function options(snapshot: Snapshot): void {
  createNode({
    ...needed,
    starting: { as: 'resume', snapshot },
    tuning: { attemptMs: 5 },
    flags: { heartbeats: false },
  });
  createNode({ ...needed, starting: { as: 'recover' } });
  createNode({ ...needed, version: 2, entryVersions: { bytes: 2 } });
  // @ts-expect-error: a node has an id
  createNode({ members, state, transport });
  // @ts-expect-error: a node has a state
  createNode({ id: 'a', members, transport });
  // @ts-expect-error: a node needs members
  createNode({ id: 'a', state, transport });
  // @ts-expect-error: `votes` is a boolean
  createNode<Ledger>({ ...needed, members: [{ id: 'a', votes: 2 }] });
  // @ts-expect-error: an option is misspelt
  createNode<Ledger>({ ...needed, stroage: undefined });
  // @ts-expect-error: the state has no entries of this type
  createNode({ ...needed, version: 2, entryVersions: { byets: 2 } });
  // @ts-expect-error: `resume` needs a snapshot
  createNode({ ...needed, starting: { as: 'resume' } });
  // @ts-expect-error: `join` takes no snapshot
  createNode<Ledger>({ ...needed, starting: { as: 'join', snapshot } });
  // @ts-expect-error: unknown way to start
  createNode({ ...needed, starting: { as: 'leader' } });
  // @ts-expect-error: unknown setting
  createNode<Ledger>({ ...needed, tuning: { attemptsMs: 5 } });
  // @ts-expect-error: a flag is on or off
  createNode({ ...needed, flags: { heartbeats: 'off' } });
  // @ts-expect-error: a vote on a candidate is a yea or an abstention
  createNode({ ...needed, voter: { contemplateCandidate: () => ({ vote: 'nay' }) } });
  // @ts-expect-error: a voter hook is synchronous
  createNode({ ...needed, voter: { contemplateProposal: async () => ({ vote: 'yea' }) } });
}

class Regional extends Ledger implements State<Op> {
  cluster = 'eu-west';
  concurrency = 4;
}

/** A state may have any fields, and the options may be generic. */
export function states<S extends AnyState>(generic: NodeOptions<S>): void {
  createNode(generic);
  createNode({ id: 'a', members, state: { create: () => new Regional(), thaw: () => new Regional() }, transport });
  // @ts-expect-error: a node needs members
  createNode({ id: 'a', state: { create: () => new Regional(), thaw: () => new Regional() }, transport });
}
