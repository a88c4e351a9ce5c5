import type {
  AppendError,
  Attempt,
  AttemptListener,
  CancelError,
  Commit,
  DecorationHost,
  Route,
  RoutedAppend,
} from '@paxakos/core/contracts';
import { LostError } from '@paxakos/core/contracts';
import { waitUntil } from './wait-until.ts';

/** Holds back this node's new appends while it transfers the leadership. Otherwise, these appends would make it bid, and take the leadership back. */
export class AppendGate {
  readonly #host: DecorationHost;
  /** `undefined` while the gate is open. */
  #held: Set<GatedAttempt> | undefined;
  #inFlight = 0;
  #onEnd: (() => void) | undefined;

  constructor(host: DecorationHost) {
    this.#host = host;
    const onChange = (attempt: GatedAttempt, change: number): void => {
      this.#held?.delete(attempt);
      this.#inFlight += change;
      this.#onEnd?.();
    };
    host.aroundRoute((next) => ({
      begin: (append, listener) => {
        const attempt = new GatedAttempt(next, append, listener, onChange);
        if (this.#held === undefined) attempt.pass();
        else this.#held.add(attempt);
        return attempt;
      },
    }));
  }

  /** Closes the gate. Resolves once the earlier attempts have ended, or after `limitMs`. */
  async close(limitMs: number): Promise<void> {
    this.#held = new Set();
    const subscribe = (check: () => void): (() => void) => {
      this.#onEnd = check;
      return () => {
        this.#onEnd = undefined;
      };
    };
    await waitUntil(this.#host, { isMet: () => this.#inFlight === 0, subscribe, limitMs });
  }

  /**
   * Opens the gate. If this node still leads, the held attempts proceed. Otherwise, they fail, so that `delegation` sends their entries to the new
   * leader.
   */
  open(): void {
    const { id, leader } = this.#host.node;
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const attempt of held) {
      try {
        if (leader === id) attempt.pass();
        else attempt.onFailure(new LostError('none', leader));
      } catch (error) {
        attempt.onFailure(error);
      }
    }
  }
}

/** An attempt that reports when it passes the gate, and when it ends. */
class GatedAttempt implements Attempt, AttemptListener {
  readonly #next: Route;
  readonly #append: RoutedAppend;
  readonly #listener: AttemptListener;
  /** Called with 1 when the attempt passes the gate, with -1 when it ends after that, and with 0 if it ends without having passed. */
  readonly #onChange: (attempt: GatedAttempt, change: number) => void;
  #passed: Attempt | undefined;
  #hasEnded = false;

  constructor(
    next: Route,
    append: RoutedAppend,
    listener: AttemptListener,
    onChange: (attempt: GatedAttempt, change: number) => void,
  ) {
    this.#next = next;
    this.#append = append;
    this.#listener = listener;
    this.#onChange = onChange;
  }

  pass(): void {
    if (this.#hasEnded) return;
    this.#passed = this.#next.begin(this.#append, this);
    this.#onChange(this, 1);
  }

  cancel(errorOf: CancelError): void {
    if (this.#passed === undefined) this.onFailure(errorOf('none'));
    else this.#passed.cancel(errorOf);
  }

  drop(): void {
    this.#passed?.drop();
    this.#end();
  }

  onCommit(commit: Commit<unknown>): void {
    this.#end();
    this.#listener.onCommit(commit);
  }

  onFailure(error: unknown): void {
    if (this.#hasEnded) return;
    this.#end();
    this.#listener.onFailure(error);
  }

  onStall(error: AppendError): number | undefined {
    return this.#listener.onStall(error);
  }

  #end(): void {
    this.#hasEnded = true;
    this.#onChange(this, this.#passed === undefined ? 0 : -1);
  }
}
