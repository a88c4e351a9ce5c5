import { InvalidError } from '@paxakos/core';
import { lostPartError, partNames, type ServicePart } from '../../member/service-parts.ts';

/** Returns the error of a process that lacks something which the log has used. */
export function unfitError(lack: string): InvalidError {
  const [part] = Object.entries(partNames).find(([, text]) => text === lack) ?? [];
  if (part !== undefined) return lostPartError(part as ServicePart, true);
  const remedy =
    'run the latest member module and release of paxakos here, or pass canHost: false. Keep a process with that code running, or nobody can host';
  return new InvalidError('member', undefined, remedy, `lacks ${lack}, which the log has used`);
}
