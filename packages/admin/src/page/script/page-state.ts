import type { Overview } from '../../answers.ts';

interface PageState {
  /** The latest answer of the node. */
  overview: Overview | undefined;
  /** Draws the page again from what it has loaded. */
  render(): void;
  /** Reloads all data that the page shows. */
  refresh(): Promise<unknown>;
}

/** What all parts of the page share. `main.ts` sets the functions, because it imports the parts that call them. */
export const page: PageState = { overview: undefined, render: () => {}, refresh: async () => {} };

/** True if the node has accepted the token. */
export const canAct = (): boolean => page.overview?.showsValues === true;
