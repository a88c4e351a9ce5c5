import { randomUUID } from 'node:crypto';
import type { Lock } from '@paxakos/coordination';
import { type Clock, showText } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import type { HoldLine, RenewAnswer, RevokeAnswer } from '../answers.ts';
import { Refusal } from '../http/refusal.ts';
import type { Call, Route } from '../http/route.ts';
import { keepAlive } from './keep-alive.ts';

/** The caller's clock may run 1 % slower than that of the node, as between members. */
const driftFactor = 0.99;
/** A hold outlasts its connection, so the limit of streams does not bound the holds. Further ones get 429. */
const holdsMax = 1_024;

/**
 * A lock that the node holds for a caller. The node keeps it for as long as any renewal has promised, even if the connection breaks,
 * because the caller may not have noticed that.
 */
class Hold {
  readonly #lock: Lock;
  readonly #clock: Clock;
  readonly #ttlMs: number;
  readonly #onEnd: () => void;
  #cancel = (): void => {};
  isReleased = false;

  constructor(lock: Lock, clock: Clock, ttlMs: number, onEnd: () => void) {
    this.#lock = lock;
    this.#clock = clock;
    this.#ttlMs = ttlMs;
    this.#onEnd = onEnd;
    this.#wait();
  }

  renew(): RenewAnswer {
    this.#lock.check();
    this.#wait();
    return { validMs: Math.floor(Math.min(this.#ttlMs, this.#lock.remainingMs) * driftFactor) };
  }

  end(): Promise<void> {
    this.#cancel();
    this.#onEnd();
    return this.#lock.release();
  }

  #wait(): void {
    this.#cancel();
    this.#cancel = this.#clock.after(this.#ttlMs, () => void this.end());
  }
}

const lost = (problem: string): Refusal =>
  new Refusal('PAXAKOS_LEASE_LOST', problem, 'end the work that the lock protects, and renew a hold more often');

async function hold(call: Call, holds: Map<string, Hold>): Promise<void> {
  const { fields, node, reply, signal } = call;
  const [locks, name] = [node.use('locks'), fields.text('name')];
  const ttlMs = fields.integer('ttlMs', 100, 60_000) ?? 10_000;
  if (holds.size >= holdsMax)
    throw new Refusal(
      'PAXAKOS_ADMIN_BUSY',
      `this node holds ${holdsMax} locks for callers`,
      'ask another member',
      'none',
    );
  const send = (line: HoldLine): void => void reply.line(line);
  const onPlace = (place: number): void => send({ type: 'waiting', place });
  // After a revocation or a stop, the grace keeps the lock until the last renewal has run out.
  const taking = locks.take(name, {
    ...fields.some('waitMs', 'shared', 'limit', 'label'),
    graceMs: ttlMs,
    outlivesProcess: true,
    signal,
    onPlace,
  });
  // An invalid option rejects at once, and so gets its HTTP status.
  await Promise.race([taking, new Promise<void>((resolve) => node.host.clock.after(0, resolve))]);
  if (!signal.aborted) keepAlive(call);
  const lock = await taking;
  const id = randomUUID();
  const held = new Hold(lock, node.host.clock, ttlMs, () => {
    holds.delete(id);
    unwatch();
  });
  const unwatch = whenAborted(node.host.signal, () => void held.end());
  holds.set(id, held);
  if (signal.aborted) return held.end();
  send({ type: 'held', hold: id, token: lock.token });
  await new Promise<void>((resolve) => {
    if (lock.signal.aborted) resolve();
    for (const each of [signal, lock.signal]) whenAborted(each, resolve);
  });
  if (held.isReleased) return send({ type: 'released' });
  throw holds.has(id) ? lock.signal.reason : lost(`the hold of ${showText(name)} was not renewed within ${ttlMs} ms`);
}

async function revoke({ fields, node, signal }: Call): Promise<RevokeAnswer> {
  const [locks, name] = [node.use('locks'), fields.text('name')];
  await node.demandMajority(signal);
  return { revoked: await locks.revoke(name, { ...fields.some('token'), signal }) };
}

export function lockRoutes(): readonly Route[] {
  const holds = new Map<string, Hold>();
  const post = { method: 'POST', access: 'token' } as const;
  return [
    { ...post, path: '/api/locks/revoke', fields: ['name', 'token'], timeoutMs: 120_000, answer: revoke },
    {
      ...post,
      path: '/api/locks/hold',
      fields: ['name', 'waitMs', 'shared', 'limit', 'label', 'ttlMs'],
      isStream: true,
      answer: (call) => hold(call, holds),
    },
    {
      ...post,
      path: '/api/locks/renew',
      fields: ['hold'],
      answer({ fields }) {
        const held = holds.get(fields.text('hold'));
        if (held === undefined) throw lost('this node has no such hold');
        return held.renew();
      },
    },
    {
      ...post,
      path: '/api/locks/release',
      fields: ['hold'],
      async answer({ fields }) {
        const held = holds.get(fields.text('hold'));
        if (held !== undefined) held.isReleased = true;
        await held?.end();
        return {};
      },
    },
  ];
}
