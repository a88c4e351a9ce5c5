import type { Scope } from '../scope.ts';
import type { Stage, Via } from './stage.ts';

/** One system in one row: paxakos through one interface, or the peer. */
export interface Contender {
  readonly stage: Stage;
  readonly via: Via;
  readonly isPeer: boolean;
  /** Ends with the row, and starts the processes of this contender's build. */
  readonly scope: Scope;
  /** Scales a number of keys or jobs. */
  readonly sized: (count: number) => number;
}

/** Measures for about `ms` milliseconds. Resolves to the figure of the row, of which less is better. */
export type Turn = (ms: number) => Promise<number>;

/** One feature with one input. */
export interface Row {
  readonly name: string;
  readonly title: string;
  readonly vias: readonly Via[];
  /** The system that the row compares with. */
  readonly peer: string;
  /** The highest ratio that is good enough, through the first of `vias`. */
  readonly target?: number;
  /** @defaultValue the milliseconds of one operation */
  readonly unit?: 'MB';
  /** If set, the row has this many turns, and none of them only warms up. */
  readonly coldTurns?: number;
  /** The time limit of the warm-up, if the usual one is too short. */
  readonly warmUpMs?: number;
  prepare(contender: Contender): Promise<Turn>;
}
