import { overTransport } from '@paxakos/core';
import type { ClusterId, NodeId } from '@paxakos/core/contracts';
import type { World } from '../cluster/world.ts';
import { Life } from '../engine/life.ts';
import { FalseMessages, type PublicFacts } from './false-messages.ts';

/** The interval between two messages, in milliseconds. */
const everyMs = 15;

/** A stranger keeps listening for this many milliseconds after its last message. */
const listensMs = 500;

/**
 * For each stranger, the nodes that asked it for entries after getting no answer from any member. The stranger stops sending to these
 * nodes, because they would believe its false messages.
 */
const askersOf = new WeakMap<World, Map<NodeId, Set<NodeId>>>();

function askersIn(world: World, stranger: NodeId): Set<NodeId> {
  const byStranger = askersOf.getOrInsertComputed(world, () => new Map<NodeId, Set<NodeId>>());
  return byStranger.getOrInsertComputed(stranger, () => new Set());
}

/** The identity that a stranger claims. */
export interface ClaimedIdentity {
  readonly id: NodeId;
  /** `undefined` for a node that belongs to no cluster yet. */
  readonly cluster: ClusterId | undefined;
}

/**
 * Starts a process that is not a member, and that sends false messages to the nodes for a while. These messages must have no
 * effect.
 */
export function sendAsStranger(world: World, { cluster, id }: ClaimedIdentity, forMs: number): void {
  const random = world.random.fork(`stranger ${id} ${world.scheduler.now}`);
  const life = new Life(world.scheduler, id, 1, { rate: 1, base: 0 }, `stranger ${id}`);
  const lifeId = Array.from({ length: 32 }, () => random.below(16).toString(16)).join('');
  const messages = new FalseMessages(random, id, lifeId);
  const communicator = overTransport(world.network.transport(life), { cluster: world.cluster });
  const askers = askersIn(world, id);
  const until = world.scheduler.now + forMs;
  const sendNext = (): void => {
    const publicFacts = publicFactsOf(world);
    if (world.isHealed || publicFacts === undefined) return life.end();
    if (world.scheduler.now >= until) return void world.scheduler.after(listensMs, () => life.end());
    const receivers = world.hosts.filter((host) => host.id !== id && !askers.has(host.id));
    if (receivers.length > 0) communicator.send([random.pick(receivers)], messages.next(publicFacts));
    world.scheduler.after(everyMs, sendNext);
  };
  const opened = communicator.open({ id }, lifeId, (sender, message) => {
    if (message.type === 'fetch') askers.add(sender.id);
    if (sender.cluster !== undefined && sender.cluster === cluster) world.count('a stranger is answered');
  });
  void opened.then(() => {
    if (cluster !== undefined) communicator.setCluster(cluster);
    sendNext();
  });
}

function publicFactsOf({ hosts, log }: World): PublicFacts | undefined {
  const { founding, model } = log;
  const lives = hosts.flatMap(({ life }) => (life?.id === undefined ? [] : [life.id]));
  if (founding === undefined || model === undefined || lives.length === 0) return undefined;
  return { committed: model.applied, founding, incarnations: [...model.named], lives };
}
