import type { Build } from '../build.ts';
import { median } from '../compare/report.ts';
import { Scope } from '../scope.ts';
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
  /** The figure of the second build. */
  readonly other: number | undefined;
}

const turnMs = 130;
/** The turns that count. */
const [turns, turnsWithTarget] = [3, 5];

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

/** Measures a row. The peer, the interfaces and the builds take turns, so that a change in the machine's speed affects all alike. */
export async function measureRow(
  row: Row,
  vias: readonly Via[],
  [peer, ...builds]: readonly [peer: System, ...builds: System[]],
  scale: number,
): Promise<readonly Result[]> {
  const sized = (count: number): number => Math.max(2, Math.ceil(count * Math.min(scale, 1)));
  const contenders: { readonly scope: Scope; turn?: Turn; readonly figures: number[] }[] = [];
  const enter = async ({ build, stage }: System, via: Via, isPeer: boolean): Promise<readonly number[]> => {
    const contender: (typeof contenders)[number] = { scope: new Scope(build), figures: [] };
    contenders.push(contender);
    contender.turn = await row.prepare({ stage, via, isPeer, scope: contender.scope, sized });
    return contender.figures;
  };
  try {
    const ofPeer = await enter(peer, vias[0] as Via, true);
    const ofVias: (readonly number[])[][] = vias.map(() => []);
    for (const [at, via] of vias.entries())
      for (const system of builds) ofVias[at]?.push(await enter(system, via, false));
    const counted = row.coldTurns ?? (row.target === undefined ? turns : turnsWithTarget);
    if (row.coldTurns === undefined && scale >= 1)
      for (const { turn } of contenders) await warm(turn as Turn, warmUpMsOf(row));
    for (let round = 0; round < counted * Math.min(scale, 1); round += 1)
      for (const { turn, figures } of contenders) figures.push(await (turn as Turn)(turnMs * scale));
    return vias.map((via, at) => {
      const [own, other] = (ofVias[at] ?? []).map(median);
      return { row, via, own: own as number, other, peer: median(ofPeer) };
    });
  } finally {
    for (const { scope } of contenders) await scope[Symbol.asyncDispose]();
  }
}
