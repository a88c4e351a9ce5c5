// Goal: the retry policies try again after the right errors, and wait longer each time. Method: call them with made-up attempts.
import test from 'ava';
import { AppendError, backoff, indefinitely, type RetryContext } from '../../src/index.ts';

test('backoff: retries only after errors that another attempt can resolve', (t) => {
  const policy = backoff();
  const attempt = (code: AppendError['code']): RetryContext => ({
    attempts: 1,
    elapsedMs: 0,
    error: new AppendError(code, 'none', ''),
    random: () => 0.5,
  });
  for (const code of ['PAXAKOS_LOST', 'PAXAKOS_RAILROADED', 'PAXAKOS_NO_QUORUM', 'PAXAKOS_PASSIVE'] as const)
    t.is(policy(attempt(code)), 5);
  for (const code of ['PAXAKOS_CONVERGED', 'PAXAKOS_UNACCEPTABLE', 'PAXAKOS_EXILED', 'PAXAKOS_SHUT_DOWN'] as const)
    t.is(policy(attempt(code)), undefined);
  t.is(policy({ ...attempt('PAXAKOS_LOST'), elapsedMs: 30_000 }), undefined);
  t.is(policy({ ...attempt('PAXAKOS_LOST'), attempts: 40 }), 500);
  t.is(indefinitely()({ ...attempt('PAXAKOS_LOST'), elapsedMs: 1e12, attempts: 1_000 }), 500);
  t.throws(() => backoff({ initialMs: -1 }), { code: 'PAXAKOS_INVALID', message: /backoff\.initialMs is -1/ });
  for (const policyOf of [backoff, indefinitely])
    t.throws(() => policyOf({ maxMS: 5 } as never), {
      code: 'PAXAKOS_INVALID',
      message: /^backoff\.maxMS is 5: .*the options are initialMs, maxMs, elapsedMsMax$/,
    });
});

test('AppendError.isRetryable: is true for four codes, whatever the effect', (t) => {
  const codes = {
    PAXAKOS_CONVERGED: false,
    PAXAKOS_LOST: true,
    PAXAKOS_RAILROADED: true,
    PAXAKOS_NO_QUORUM: true,
    PAXAKOS_UNFOUNDED: false,
    PAXAKOS_UNACCEPTABLE: false,
    PAXAKOS_PASSIVE: true,
    PAXAKOS_DISORIENTED: false,
    PAXAKOS_EXILED: false,
    PAXAKOS_OUTDATED: false,
    PAXAKOS_UNKNOWN_ENTRY: false,
    PAXAKOS_UPGRADE: false,
    PAXAKOS_OVERLOADED: false,
    PAXAKOS_ABORTED: false,
    PAXAKOS_SESSION_EXPIRED: false,
    PAXAKOS_DECORATION: false,
    PAXAKOS_OUT_OF_TURN: false,
    PAXAKOS_SHUT_DOWN: false,
  } satisfies Record<AppendError['code'], boolean>;
  for (const [code, isRetryable] of Object.entries(codes) as [AppendError['code'], boolean][])
    for (const effect of ['none', 'unknown'] as const) {
      const error = new AppendError(code, effect, '');
      t.is(error.isRetryable, isRetryable, code);
      for (const attempts of [1, 2, 5, 50])
        for (const elapsedMs of [0, 29_500, 30_000, 40_000]) {
          const context: RetryContext = { attempts, error, elapsedMs, random: () => 0.75 };
          const delayMs = isRetryable ? Math.min(1_000, 10 * 2 ** (attempts - 1)) * 0.75 : undefined;
          const isOver = elapsedMs + (delayMs ?? 0) > 30_000;
          t.is(backoff()(context), isOver ? undefined : delayMs);
          t.is(indefinitely()(context), delayMs);
        }
    }
});
