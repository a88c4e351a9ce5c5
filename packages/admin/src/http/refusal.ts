import { escapeText, isPaxakosError } from '@paxakos/core/contracts';
import { isError } from '@paxakos/core/internal';
import type { ErrorAnswer, Problem } from '../answers.ts';

/** The HTTP status for each error code. A code that is not listed gets 503. */
const statuses: Readonly<Record<string, number>> = {
  PAXAKOS_INVALID: 400,
  PAXAKOS_ADMIN_TOKEN: 401,
  PAXAKOS_ADMIN_FOREIGN: 403,
  PAXAKOS_ADMIN_READ_ONLY: 403,
  PAXAKOS_ADMIN_NOT_FOUND: 404,
  PAXAKOS_ADMIN_METHOD: 405,
  PAXAKOS_ADMIN_UNSAFE: 409,
  PAXAKOS_EXILED: 409,
  PAXAKOS_LEASE_LOST: 409,
  PAXAKOS_MAP_COMPACTED: 409,
  PAXAKOS_MAP_CONFLICT: 409,
  PAXAKOS_MEMBERS: 409,
  PAXAKOS_PASSIVE: 409,
  PAXAKOS_TRANSFER: 409,
  PAXAKOS_UPGRADE: 409,
  PAXAKOS_ADMIN_TOO_LARGE: 413,
  PAXAKOS_ADMIN_BUSY: 429,
  PAXAKOS_ADMIN_INTERNAL: 500,
  PAXAKOS_QUERY: 500,
  PAXAKOS_ADMIN_TIMEOUT: 504,
};

/** The remedies for errors of the library. Their own messages address programmers, not operators. */
const remedies: Readonly<Record<string, string>> = {
  PAXAKOS_INVALID: 'correct the request',
  PAXAKOS_EXILED: 'ask a member, or add this node to the cluster',
  PAXAKOS_LEASE_LOST: 'end the work that the lock protects',
  PAXAKOS_LEASE_TIMEOUT: 'wait longer, or look at the holders of the lock',
  PAXAKOS_MAP_COMPACTED: 'watch again without after',
  PAXAKOS_MAP_CONFLICT: 'read the key again, and repeat the change with its version',
  PAXAKOS_MAP_FULL: 'delete keys that are no longer needed',
  PAXAKOS_MEMBERS: 'list the members, and repeat the change if it is still needed',
  PAXAKOS_NO_QUORUM: 'start the missing members, or repair the network',
  PAXAKOS_PASSIVE: 'only a voter that has fetched the log can be forced; wait, or promote the node',
  PAXAKOS_QUERY: 'check the argument, or correct the query',
  PAXAKOS_TRANSFER: 'choose a voter that runs and has caught up',
  PAXAKOS_UPGRADE: 'upgrade all members first',
};

/** A request that the endpoint does not carry out. */
export class Refusal extends Error {
  readonly answer: ErrorAnswer;

  constructor(code: string, message: string, remedy: string, effect?: ErrorAnswer['effect'], reason?: string) {
    super(message);
    this.answer = {
      code,
      message: escapeText(message, 4_000),
      remedy,
      ...(effect && { effect }),
      ...(reason && { reason }),
    };
  }
}

/** A request whose time is up. `effect` tells the client whether the request may still take effect, and `cause` is what it has waited for. */
export class Timeout extends Refusal {
  readonly ms: number;

  constructor(ms: number, effect: ErrorAnswer['effect'], cause?: Problem) {
    const outcome = effect && { none: ', and has no effect', unknown: ', but may still take effect' }[effect];
    const message = `the request has not ended within ${ms} ms${outcome ?? ''}${cause ? `: ${cause.message}` : ''}`;
    const remedy = cause?.remedy ?? 'look at the status of the cluster, or pass a greater timeoutMs';
    super('PAXAKOS_ADMIN_TIMEOUT', message, remedy, effect, cause?.code);
    this.ms = ms;
  }
}

export const statusOf = ({ code }: ErrorAnswer): number => statuses[code] ?? 503;

/**
 * Converts an error into an answer. Without the token, the answer has the error's message only for a `Refusal` or `PAXAKOS_INVALID`, because other
 * messages may quote values of the application.
 */
export function answerOf(error: unknown, hasToken: boolean): ErrorAnswer {
  if (error instanceof Refusal) return error.answer;
  const code = isPaxakosError(error) ? error.code : 'PAXAKOS_ADMIN_INTERNAL';
  const isShown = (hasToken || code === 'PAXAKOS_INVALID') && isError(error);
  const { effect, option, reason } = (isPaxakosError(error) ? error : {}) as Partial<ErrorAnswer>;
  const remedy = remedies[code] ?? 'look at the status and the log of this node, or ask another member';
  return {
    ...new Refusal(code, isShown ? error.message : `the node cannot answer (${code})`, remedy, effect).answer,
    // Only a one-word reason is passed on. Other reasons are sentences, or values of the application.
    ...(typeof reason === 'string' && isShown && /^\w{1,64}$/.test(reason) && { reason }),
    ...(typeof option === 'string' && { option: escapeText(option, 200) }),
  };
}
