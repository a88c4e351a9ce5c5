import { type Decoration, type Need, optional, type RoundNum, StoppedError } from '@paxakos/core/contracts';
import { defineInternalDecoration, type InternalHost } from '@paxakos/core/internal';
import { type CatchUpOptions, type CheckedCatchUpOptions, checkedCatchUpOptions } from './catch-up-options.ts';
import { SnapshotExchange } from './snapshot-exchange.ts';
import type { CatchUpProgress } from './snapshot-fetcher.ts';
import type { Vet } from './snapshot-provider.ts';

/** The API of this decoration: `node.catchUp`. */
export interface CatchUp {
  /** True while this node needs a snapshot. The node is then looking for a snapshot, or fetching one. */
  readonly isCatchingUp: boolean;
  /** The progress of the current transfer; `undefined` if no transfer is in progress. */
  readonly progress: CatchUpProgress | undefined;
  /** The number of messages from peers that could not be decoded. */
  readonly refused: number;
  /**
   * Calls `listener` whenever `progress` changes. If the listener throws, the node emits a `hookError` event.
   *
   * @returns A function that removes the listener.
   */
  onProgress(listener: (progress: CatchUpProgress | undefined) => void): () => void;
  /**
   * Immediately checks whether this node needs a snapshot, and skips the wait before the next attempt. Resolves when the node
   * needs no snapshot, or has installed one.
   *
   * @throws `StoppedError` (`PAXAKOS_STOPPED`) if the node stops first.
   */
  now(): Promise<void>;
  /**
   * Adds a check that decides whether this node may serve a snapshot to its peers. This method is meant for other decorations.
   * The node serves a snapshot only if every check returns or resolves to `true`. If a check throws or rejects, the node does not
   * serve the snapshot, and emits a `hookError` event.
   */
  vet(check: Vet): void;
}

/** The part of the `verify` decoration that `catchUp` uses. */
interface Confirming {
  /** Resolves to true if a peer may get the snapshot of this round. This may take a while. */
  mayServe(round: RoundNum): Promise<boolean>;
}

/**
 * Creates a decoration that fetches a snapshot from an up-to-date peer and installs it. A node does this if it has no state, or
 * if it lags and cannot catch up from the log.
 *
 * @returns The decoration. Its API is `node.catchUp`.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode(options).with(catchUp()).start();
 * ```
 */
export function catchUp<S = never>(
  options: CatchUpOptions<S> = {},
): Decoration<'catchUp', CatchUp, { readonly verify: Need<Confirming, false | true> }> {
  const checked = checkedCatchUpOptions(options);
  return defineInternalDecoration()({
    name: 'catchUp',
    needs: { verify: optional<Confirming>() as Need<Confirming> },
    inert: { isCatchingUp: false, progress: undefined, refused: 0, onProgress: () => () => {}, vet: () => {} },
    install: (host) => install(host as unknown as Host, checked),
  });
}

type Host = InternalHost & { readonly uses: { readonly verify: Confirming | undefined } };

function install(host: Host, options: CheckedCatchUpOptions): CatchUp {
  const { signal, uses } = host;
  const exchange = new SnapshotExchange(host, options);
  const { verify } = uses;
  // Serve a snapshot only once `verify` has compared this node's state in a round after the snapshot's round. An earlier comparison is not enough,
  // because the state could have been damaged between that comparison and the snapshot.
  if (verify !== undefined) exchange.vet(({ round }) => verify.mayServe(round));
  return {
    get isCatchingUp() {
      return exchange.isRunning;
    },
    get progress() {
      return exchange.progress;
    },
    get refused() {
      return exchange.refused;
    },
    onProgress(listener) {
      const own: typeof listener = (progress) => listener(progress);
      exchange.listeners.add(own);
      return () => void exchange.listeners.delete(own);
    },
    async now() {
      if (!signal.aborted) await exchange.now();
      if (signal.aborted) throw new StoppedError('catchUp.now');
    },
    vet: (check) => exchange.vet(check),
  };
}
