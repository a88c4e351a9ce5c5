import { type AnyLogEntry, type Decoration, type Need, optional, type RoundNum } from '@paxakos/core/contracts';
import { defineInternalDecoration, type InternalHost } from '@paxakos/core/internal';
import { type Check, Verifier } from './verifier.ts';
import {
  type CheckedVerifyOptions,
  checkedNumber,
  checkedVerifyOptions,
  defaults,
  type VerifyOptions,
} from './verify-options.ts';

/** The maximum interval between checks for whether a comparison is due, in milliseconds. */
const lookMsMax = 1_000;

/** The API of this decoration: `node.verify`. */
export interface Verify {
  /**
   * The last round after which a majority had the same state as this node; `undefined` if there has been no such round since the
   * node got its state.
   */
  readonly lastConfirmed: RoundNum | undefined;
  /** The number of messages from peers that could not be decoded. */
  readonly refused: number;
  /**
   * Resolves to true if a majority of the voters has the same state as this node as of `round` or a later round. If no checkpoint has shown this yet,
   * the nodes compare their states now. If most voters have no state at all, every voter must have answered, and those with a state must agree.
   * Resolves to false if the node has no state, ejects it or stops, or if answers are missing after a few tries. A state that was copied from another
   * node does not count as an independent vote until it has been confirmed itself.
   * @param round - Defaults to the next round, so that the nodes compare their current states.
   */
  confirms(round?: RoundNum): Promise<boolean>;
  /**
   * Resolves to true if a peer may get this node's snapshot of `round`: a majority confirms the state, or no voter contradicts it in time.
   * This method is meant for `catchUp`.
   */
  mayServe(round: RoundNum): Promise<boolean>;
  /**
   * Calls `listener` with the result of each checkpoint. If the listener throws, the node emits a `hookError` event.
   *
   * @returns A function that removes the listener.
   */
  onCheck(listener: (check: Check) => void): () => void;
}

/** The part of `catchUp` that asks other decorations before it sends a snapshot to a peer. */
interface Vetting {
  vet(check: (snapshot: { readonly round: RoundNum }) => Promise<boolean>): void;
}

/**
 * Creates a decoration that makes nodes compare their states at checkpoints. If a node's state differs from the majority's, the node
 * discards its state, and emits an `eject` event with a `DivergedError` (`PAXAKOS_DIVERGED`). This error names the rounds in which the
 * state may have diverged.
 *
 * @returns The decoration. Its API is `node.verify`.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode(options).with(verify({ everyRounds: 1_000 })).start();
 * ```
 */
export function verify<S = never, E extends AnyLogEntry = never>(
  options: VerifyOptions<S, E> = {},
): Decoration<'verify', Verify, { readonly catchUp: Need<Vetting, false | true> }, E> {
  const checked = checkedVerifyOptions(options as VerifyOptions<never, AnyLogEntry>);
  return defineInternalDecoration<E>()({
    name: 'verify',
    needs: { catchUp: optional<Vetting>() as Need<Vetting> },
    inert: { lastConfirmed: undefined, refused: 0, onCheck: () => () => {} },
    install: (host) => install(host as unknown as Host, checked, options.answerMs === undefined),
  });
}

type Host = InternalHost & { readonly uses: { readonly catchUp: Vetting | undefined } };

function install(host: Host, options: CheckedVerifyOptions, followsPace: boolean): Verify {
  const { clock, node, pace, poll, random, uses } = host;
  const of = (name: keyof typeof defaults): (() => number) =>
    host.setting(name, options[name], defaults[name], (value) => checkedNumber(name, value));
  const intervalMs = of('intervalMs');
  const answerMs = followsPace
    ? (): number => Math.max(defaults.answerMs, pace.roundMs + pace.roundTripMs)
    : of('answerMs');
  const verifier = new Verifier(host, options, { everyRounds: of('everyRounds'), answerMs });
  const listeners = new Set<(check: Check) => void>();
  verifier.onCheck = (check) => {
    for (const listener of listeners) {
      try {
        listener(check);
      } catch (error) {
        host.reportError('onCheck', error);
      }
    }
  };
  let triedAt = clock.now();
  let tries = 0;
  // If there is no leader, this node makes the checkpoint itself after this many intervals. The jitter keeps all nodes from doing so at the
  // same time.
  const patience = 2 + random();
  poll(() => {
    verifier.refresh();
    verifier.recheck();
    if (!verifier.isDue) {
      triedAt = clock.now();
      tries = 0;
    }
    const everyMs = Math.max(intervalMs(), verifier.intervalMsMin);
    const dueMs = node.status === 'leading' ? everyMs : everyMs * patience;
    const leftMs = Math.max(verifier.checkedAt, triedAt) + dueMs - clock.now();
    if (verifier.checkedAt >= triedAt) tries = 0;
    if (leftMs > 0) return Math.min(leftMs, lookMsMax);
    triedAt = clock.now();
    tries += 1;
    // The first try leaves the checkpoint to the leader, if there is one.
    verifier.request(tries > 1);
    return Math.min(everyMs, lookMsMax);
  });
  const confirms = (round: RoundNum = node.round + 1): Promise<boolean> => verifier.confirms(round);
  const mayServe = (round: RoundNum): Promise<boolean> => verifier.mayServe(round);
  uses.catchUp?.vet(({ round }) => mayServe(round));
  return {
    get lastConfirmed() {
      return verifier.lastConfirmed;
    },
    get refused() {
      return verifier.refused;
    },
    confirms,
    mayServe,
    onCheck(listener) {
      const own: typeof listener = (check) => listener(check);
      listeners.add(own);
      return () => void listeners.delete(own);
    },
  };
}
