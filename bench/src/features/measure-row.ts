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
/** The turns that count, and those before them that only warm up. A row with a target gets more of both. */
const [turns, turnsWithTarget] = [
  { warm: 1, counted: 3 },
  { warm: 3, counted: 5 },
];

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
    const usual = row.target === undefined ? turns : turnsWithTarget;
    const { warm, counted } = row.coldTurns === undefined ? usual : { warm: 0, counted: row.coldTurns };
    const share = Math.min(scale, 1);
    for (let round = -Math.floor(warm * share); round < counted * share; round += 1)
      for (const { turn, figures } of contenders) {
        const figure = await (turn as Turn)(turnMs * scale);
        if (round >= 0) figures.push(figure);
      }
    return vias.map((via, at) => {
      const [own, other] = (ofVias[at] ?? []).map(median);
      return { row, via, own: own as number, other, peer: median(ofPeer) };
    });
  } finally {
    for (const { scope } of contenders) await scope[Symbol.asyncDispose]();
  }
}
