import type { WireError } from '@paxakos/errors/internal';

/** The codes of errors that are caused by the request itself. */
const finalCodes: readonly WireError['code'][] = [
  'PAXAKOS_INVALID',
  'PAXAKOS_UNKNOWN_ENTRY',
  'PAXAKOS_UNACCEPTABLE',
  'PAXAKOS_UPGRADE',
  'PAXAKOS_SESSION_EXPIRED',
  'PAXAKOS_OUT_OF_TURN',
];

/** Returns true if the request could succeed on another member, or in a later attempt. */
export function isTransient({ code }: WireError): boolean {
  return !finalCodes.includes(code);
}

/** Returns true if the member has no state, because the handler of an entry has thrown. */
export const isHandlerFault = ({ code, entryType }: WireError): boolean =>
  code === 'PAXAKOS_DISORIENTED' && entryType !== undefined;
