import type { Build } from '../build.ts';
import { median } from '../compare/report.ts';
import { Scope } from '../scope.ts';
import type { FeatureOptions } from './feature-options.ts';
import type { Row, Turn } from './row.ts';
import type { Stage, Via } from './stage.ts';

/** A build of paxakos, or the peer, with its running servers. */
export interface System {
  readonly build: Build;
  readonly stage: Stage;
}

/** The figures of one row through one interface. */
export interface Result {
  readonly row: Row;
  readonly via: Via;
  readonly own: number;
  readonly peer: number;
  /** The figure of the second build, and the median ratio of the first build to the second within a round of turns. */
  readonly other: { readonly figure: number; readonly ratio: number } | undefined;
}

interface Contender {
  readonly scope: Scope;
  turn?: Turn;
  readonly figures: number[];
}

const turnMs = 130;
/** The turns that count. */
const [turnsWithoutTarget, turnsWithTarget] = [3, 5];

/** The engine optimises the code of a call only after thousands of calls. A slow call stops warming up at the time limit. */
const warmUpOperations = 10_000;

/** The processes serve all rows, so a row without a target mostly finds its code warm. */
const warmUpMsOf = ({ warmUpMs, target }: Row): number => warmUpMs ?? (target === undefined ? 300 : 3_000);

/** Repeats turns until their code is warm. A figure is the time of one operation, so it tells how many a turn has made. */
async function warm(turn: Turn, msMax: number): Promise<void> {
  const until = performance.now() + msMax;
  for (let operations = 0; operations < warmUpOperations && performance.now() < until;)
    operations += turnMs / (await turn(turnMs));
}

/** Compares neighbouring turns, because the speed of a shared machine can change by half within seconds. */
function comparisonOf(own: readonly number[], other: readonly number[]): Result['other'] {
  const ratios = other.map((figure, round) => (own[round] as number) / figure);
  return { figure: median(other), ratio: median(ratios) };
}

/**
 * Returns the order of a round. Each group has the builds of one interface. A turn shares the machine with the clean-up of the turn before it, and
 * is faster soon after its own last turn. So the order is reversed after each round, and the builds swap places after every second round.
 */
export function orderOf<Item>(groups: readonly (readonly Item[])[], round: number): readonly Item[] {
  const order = groups.flatMap((group) => (round % 4 < 2 ? group : group.toReversed()));
  return round % 2 === 0 ? order : order.toReversed();
}

/** Measures a row. The peer, the interfaces and the builds take turns, so that a change in the machine's speed affects all alike. */
export async function measureRow(
  row: Row,
  vias: readonly Via[],
  [peer, ...builds]: readonly [peer: System, ...builds: System[]],
  { scale, turns }: Pick<FeatureOptions, 'scale' | 'turns'>,
): Promise<readonly Result[]> {
  const sized = (count: number): number => Math.max(2, Math.ceil(count * Math.min(scale, 1)));
  const contenders: Contender[] = [];
  const enter = async ({ build, stage }: System, via: Via, isPeer: boolean): Promise<Contender> => {
    const contender: Contender = { scope: new Scope(build), figures: [] };
    contenders.push(contender);
    contender.turn = await row.prepare({ stage, via, isPeer, scope: contender.scope, sized });
    return contender;
  };
  try {
    const ofPeer = await enter(peer, vias[0] as Via, true);
    const ofVias: Contender[][] = vias.map(() => []);
    for (const [at, via] of vias.entries())
      for (const system of builds) ofVias[at]?.push(await enter(system, via, false));
    const usualTurns = row.coldTurns ?? (row.target === undefined ? turnsWithoutTarget : turnsWithTarget);
    const counted = turns ?? usualTurns * Math.min(scale, 1);
    if (row.coldTurns === undefined && scale >= 1)
      for (const { turn } of contenders) await warm(turn as Turn, warmUpMsOf(row));
    for (let round = 0; round < counted; round += 1)
      for (const { turn, figures } of orderOf([[ofPeer], ...ofVias], round))
        figures.push(await (turn as Turn)(turnMs * scale));
    return vias.map((via, at) => {
      const [own = [], other] = (ofVias[at] ?? []).map(({ figures }) => figures);
      return { row, via, own: median(own), other: other && comparisonOf(own, other), peer: median(ofPeer.figures) };
    });
  } finally {
    for (const { scope } of contenders) await scope[Symbol.asyncDispose]();
  }
}
