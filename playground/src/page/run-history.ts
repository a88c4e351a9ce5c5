import type { Player } from '../engine/player.ts';

/**
 * Gives each entry of the browser's history its own run, so that a reload, Back and Forward return to the run as it was left.
 * The state of an entry is a key of `sessionStorage`. The run is stored there, because an entry cannot be changed once it is being left.
 */
export class RunHistory {
  readonly #player: Player;
  readonly #autoplays: () => boolean;
  /** The key of the run that the player shows. It is `undefined` while a run is being opened. */
  #shownKey: string | undefined;

  constructor(player: Player, autoplays: () => boolean) {
    this.#player = player;
    this.#autoplays = autoplays;
    addEventListener('popstate', () => void this.showCurrent());
    addEventListener('pagehide', () => this.#save());
    // A phone discards a hidden tab without any further event.
    document.addEventListener('visibilitychange', () => this.#save());
  }

  /** Opens the fragment of a URL in a new entry. */
  open(fragment: string): void {
    history.pushState(null, '', fragment === '' ? location.pathname + location.search : `#${fragment}`);
    void this.showCurrent();
  }

  /** Shows the stored run of the current entry, or else the run of its URL. */
  async showCurrent(): Promise<void> {
    this.#save();
    this.#shownKey = undefined;
    if (history.state === null) history.replaceState(`paxakos run ${Math.random()}`, '');
    const key: string = history.state;
    const fragment = withStorage((storage) => storage.getItem(key)) ?? location.hash.slice(1);
    await this.#player.open(fragment, this.#autoplays());
    if (history.state === key) this.#shownKey = key;
  }

  #save(): void {
    const key = this.#shownKey;
    if (key !== undefined) withStorage((storage) => storage.setItem(key, this.#player.bookmark));
  }
}

/** If the user blocks cookies, the storage throws. The page then works without it. */
function withStorage<Result>(use: (storage: Storage) => Result): Result | undefined {
  try {
    return use(sessionStorage);
  } catch {
    return undefined;
  }
}
