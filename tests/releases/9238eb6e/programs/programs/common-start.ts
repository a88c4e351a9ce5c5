import { connect, type Elections, type Locks, type Maps, type MapsOptions, startNode } from 'paxakos';

/** The parts of a node that the programs use. */
export interface ProgramNode {
  readonly id: string;
  readonly locks: Locks;
  readonly elections: Elections;
  readonly maps: Maps<{ config: number }>;
}

const {
  PAXAKOS_ID: id = 'a',
  PAXAKOS_MEMBERS: members = 'a,b,c',
  PAXAKOS_BUS: bus = 'tcp://a@127.0.0.1:7301,b@127.0.0.1:7302,c@127.0.0.1:7303',
  PAXAKOS_DATA: directory = `data/${id}`,
  PAXAKOS_LOCK_MS: lockMs = '10000',
} = process.env;

/** Starts a node as the environment describes it, or a client if the id is not a member's. Both stop on SIGTERM and on Ctrl-C. */
export function start(): Promise<ProgramNode> {
  const options = {
    id,
    members: members.split(',').map((member) => ({ id: member })),
    transport: bus,
    stopOnSignals: true,
    maps: { config: true } as MapsOptions<{ config: number }>,
    locks: { durationMs: Number(lockMs) },
  };
  const isMember = options.members.some((member) => member.id === id);
  return isMember ? startNode({ ...options, storage: directory, elections: true }) : connect(options);
}
