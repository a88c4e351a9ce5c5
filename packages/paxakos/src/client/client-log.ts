import type { ClientEvent } from '@paxakos/client';
import { isPaxakosError } from '@paxakos/core';
import { reasonOf } from '@paxakos/core/internal';
import type { ProblemLog } from '@paxakos/logging/internal';

/** Logs an event of a client, if an operator should know about it. */
export function logClientEvent(log: ProblemLog, event: ClientEvent): void {
  switch (event.type) {
    case 'trouble':
      return log.trouble(event.trouble);
    case 'statusChange': {
      const { from, to, problem } = event;
      if (problem !== undefined) {
        const { code, message, remedy } = problem;
        return log.always('warn', `${message}. ${remedy.charAt(0).toUpperCase()}${remedy.slice(1)}`, { code });
      }
      // Log the recovery as a warning too, so that an operator who saw the problem also sees that it has ended.
      if (to === 'connected' && from !== 'connecting')
        log.always('warn', 'a member serves this client again', { code: 'regained' });
      return;
    }
    case 'memberChange':
      return void log.limited('debug', `this client uses the member "${event.member}"`, { code: 'member' });
    case 'clusterChange': {
      const problem = `the members now form the cluster ${event.to} instead of ${event.from}, so this client has moved there`;
      const remedy =
        'Its locks are lost, and its open calls have failed. Unless this is a restore, give the members a storage';
      return log.always('warn', `${problem}. ${remedy}`, { code: 'PAXAKOS_CLUSTER_REPLACED' });
    }
    case 'hookError':
      return log.hookError(event.hook, event.error);
    case 'failure': {
      const code = isPaxakosError(event.error) ? event.error.code : 'failure';
      return log.always('error', `this client has failed: ${reasonOf(event.error)}`, { code, err: event.error });
    }
  }
}
