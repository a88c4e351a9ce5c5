import type { Overview } from '../../answers.ts';
import type { CardRanges } from './card-ranges.ts';

interface PageState {
  /** The latest answer of the node. */
  overview: Overview | undefined;
  /** The rows that the operator has asked for, and those that `overview` has. They differ until the next answer arrives. */
  ranges: CardRanges;
  loadedRanges: CardRanges;
  /** Draws the page again from what it has loaded. */
  render(): void;
  /** Reloads all data that the page shows. */
  refresh(): Promise<unknown>;
}

/** What all parts of the page share. `main.ts` sets the functions, because it imports the parts that call them. */
export const page: PageState = {
  overview: undefined,
  ranges: {},
  loadedRanges: {},
  render: () => {},
  refresh: async () => {},
};

/** True if the node has accepted the token. */
export const canAct = (): boolean => page.overview?.showsValues === true;
