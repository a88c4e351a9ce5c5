import { randomUUID } from 'node:crypto';
import type { TakeLockOptions } from '@paxakos/coordination';
import type { Lock, PortableLeases } from '@paxakos/coordination/internal';
import { type Clock, InvalidError, showText } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import type { HoldLine, RenewAnswer, RevokeAnswer } from '../answers.ts';
import { Refusal } from '../http/refusal.ts';
import type { Call, Route } from '../http/route.ts';
import { keepAlive } from './keep-alive.ts';
import { WaiterLimit } from './waiter-limit.ts';

/**
 * A renewal promises the caller only this fraction of the lock's remaining time, because the caller's clock may run 1 % slower than the node's. The
 * members assume the same drift among themselves.
 */
const driftFactor = 0.99;
/**
 * The maximum number of locks that this node holds for HTTP callers; further requests get 429. Such a lock stays held after its connection has
 * closed, so the limit on concurrent streams does not bound their number.
 */
const holdsMax = 1_024;

/**
 * A lock that the node holds on behalf of an HTTP caller. The caller calls `renew` periodically, and `end` releases the lock. Without a
 * renewal for `ttlMs`, the hold ends by itself. A broken connection does not end it sooner: the caller may not have noticed the break, and
 * relies on the time that its last renewal has promised.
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
  new Refusal('PAXAKOS_LEASE_LOST', problem, 'end the work that the lock protects');

const send = ({ reply }: Call, line: HoldLine): void => void reply.line(line);
const ttlOf = ({ fields }: Call): number => fields.integer('ttlMs', 100, 60_000) ?? 10_000;

const portableOf = ({ node }: Call): PortableLeases => Reflect.get(node.use('locks'), Symbol.for('paxakos.portable'));

/** Begins the stream, and waits for the lock. Each change of the caller's position in the queue is sent as a line. */
async function waitFor<Taken>(
  call: Call,
  waiters: WaiterLimit,
  take: (name: string, options: TakeLockOptions) => Promise<Taken>,
): Promise<Taken> {
  const { fields, node, signal } = call;
  const [name, isShared] = [fields.text('name'), fields.flag('shared')];
  if (isShared && fields.any('limit') !== undefined)
    throw new InvalidError('limit', fields.any('limit'), 'leave it out if the lock is shared');
  const options: TakeLockOptions = {
    ...fields.some('waitMs', 'limit', 'label'),
    ...(isShared && { limit: Number.MAX_SAFE_INTEGER }),
    signal,
    onPlace: (place) => send(call, { type: 'waiting', place }),
  };
  const taking =
    options.waitMs === 0 ? take(name, options) : waiters.admit(name, (over) => take(name, { ...options, ...over }));
  // Wait briefly before the stream begins. An invalid option rejects at once, and can then still get an HTTP error status.
  await Promise.race([taking, new Promise<void>((resolve) => node.host.clock.after(0, resolve))]);
  if (!signal.aborted) keepAlive(call);
  return taking;
}

async function hold(call: Call, waiters: WaiterLimit, holds: Map<string, Hold>): Promise<void> {
  const { node, signal } = call;
  const [locks, ttlMs] = [node.use('locks'), ttlOf(call)];
  if (holds.size >= holdsMax)
    throw new Refusal(
      'PAXAKOS_ADMIN_BUSY',
      `this node holds ${holdsMax} locks for callers`,
      'ask another member',
      'none',
    );
  // If the lock is revoked or the node stops, `graceMs` delays the handover until the time that the last renewal promised the caller is over.
  const lock = await waitFor(call, waiters, (name, options) =>
    locks.take(name, { ...options, graceMs: ttlMs, outlivesProcess: true }),
  );
  const id = randomUUID();
  const held = new Hold(lock, node.host.clock, ttlMs, () => {
    holds.delete(id);
    unwatch();
  });
  const unwatch = whenAborted(node.host.signal, () => void held.end());
  holds.set(id, held);
  if (signal.aborted) return held.end();
  send(call, { type: 'held', hold: id, token: lock.token });
  await new Promise<void>((resolve) => {
    if (lock.signal.aborted) resolve();
    for (const each of [signal, lock.signal]) whenAborted(each, resolve);
  });
  if (held.isReleased) return send(call, { type: 'released' });
  throw holds.has(id)
    ? lock.signal.reason
    : lost(`the hold of ${showText(lock.name)} was not renewed within ${ttlMs} ms`);
}

/**
 * Takes a portable lock: one that any member can renew and release, so this node keeps no state for it. After the grant, the stream serves only to
 * report a revocation sooner than the next renewal would.
 */
async function holdPortable(call: Call, waiters: WaiterLimit): Promise<void> {
  const { fields, node, signal } = call;
  const [portable, durationMs] = [portableOf(call), ttlOf(call)];
  const { id, token } = await waitFor(call, waiters, (name, options) =>
    portable.take(name, { ...options, durationMs }),
  );
  if (signal.aborted) return portable.release(id);
  send(call, { type: 'held', hold: id, token });
  for await (const { holders } of node.use('locks').watch(fields.text('name'), { signal })) {
    const holder = holders.find((each) => each.token === token);
    if (holder === undefined) return;
    if (holder.isRevoked) throw lost('it was revoked');
  }
}

async function renewPortable(call: Call): Promise<RenewAnswer> {
  const validMs = await portableOf(call).renew(call.fields.text('hold'), call.signal);
  if (typeof validMs === 'number') return { validMs };
  throw lost(validMs === 'revoked' ? 'it was revoked' : 'it has expired, or was released');
}

async function revoke({ fields, node, signal }: Call): Promise<RevokeAnswer> {
  const [locks, name] = [node.use('locks'), fields.text('name')];
  await node.demandMajority(signal);
  return { revoked: await locks.revoke(name, { ...fields.some('token'), signal }) };
}

export function lockRoutes(): readonly Route[] {
  const holds = new Map<string, Hold>();
  const waiters = new WaiterLimit();
  // Each of these routes has its own concurrency limit, so that slow requests of other kinds cannot block a renewal.
  const post = { method: 'POST', access: 'token', runningMax: 128 } as const;
  return [
    { ...post, path: '/api/locks/revoke', fields: ['name', 'token'], timeoutMs: 120_000, answer: revoke },
    {
      ...post,
      path: '/api/locks/hold',
      fields: ['name', 'waitMs', 'shared', 'limit', 'label', 'ttlMs', 'portable'],
      runningMax: holdsMax,
      isStream: true,
      answer: (call) => (call.fields.flag('portable') ? holdPortable(call, waiters) : hold(call, waiters, holds)),
    },
    {
      ...post,
      path: '/api/locks/renew',
      fields: ['hold', 'portable'],
      answer(call) {
        const { fields } = call;
        if (fields.flag('portable')) return renewPortable(call);
        const held = holds.get(fields.text('hold'));
        if (held === undefined) throw lost('this node has no such hold');
        return held.renew();
      },
    },
    {
      ...post,
      path: '/api/locks/release',
      fields: ['hold', 'portable'],
      async answer(call) {
        const { fields, signal } = call;
        if (fields.flag('portable')) await portableOf(call).release(fields.text('hold'), signal);
        const held = holds.get(fields.text('hold'));
        if (held !== undefined) held.isReleased = true;
        await held?.end();
        return {};
      },
    },
  ];
}
