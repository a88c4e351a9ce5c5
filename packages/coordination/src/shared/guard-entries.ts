import { type AnyLogEntry, InvalidError } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { ForbiddenError } from '@paxakos/errors';
import type { ClientCaller, ClientsNeeds } from '@paxakos/link';
import { CombinedState } from '../state/combined/combined-state.ts';
import { restoreGateOf } from '../state/combined/restore-gate.ts';
import { jobNames, meaningsOf, reservedNames } from '../state/entries/reserved-names.ts';
import { andThen } from './and-then.ts';

/**
 * Installs `check` for the clients' lock and map entries whose types `isOwn` selects. `finish` may change an entry that has passed, just before it
 * is appended.
 */
export function guardEntries(
  host: InternalHost<ClientsNeeds>,
  isOwn: (type: string) => boolean,
  check: (entry: never, caller: ClientCaller) => AnyLogEntry | Promise<AnyLogEntry>,
  finish: (entry: AnyLogEntry) => AnyLogEntry = (entry) => entry,
): void {
  const { clients } = host.uses;
  if (clients === undefined) return;
  for (const names of [...Object.values(reservedNames), jobNames]) clients.interpret?.(meaningsOf(names));
  const gate = restoreGateOf(host);
  const empty = new CombinedState(undefined);
  const admit = (entry: AnyLogEntry, caller: ClientCaller): AnyLogEntry | Promise<AnyLogEntry> =>
    andThen(
      () => check(entry as never, caller),
      (admitted) => {
        const mustWait = entry.type !== 'lease/extend' && !gate.isOpen;
        return mustWait ? gate.opened(caller.signal).then(() => finish(admitted)) : finish(admitted);
      },
    );
  clients.guard?.((entry, caller) =>
    isOwn(entry.type) && empty.coordinates(entry.type) ? admit(entry, caller) : undefined,
  );
}

/** Returns the entry if it has version 1, and otherwise throws. An entry that the members cannot apply would stop all of them. */
export function ofFirstVersion(entry: AnyLogEntry & { readonly version?: unknown }): AnyLogEntry {
  const { version = 1 } = entry;
  if (version !== 1) throw tooNew(version);
  return entry;
}

export function onlyMembers({ type }: AnyLogEntry): ForbiddenError {
  return new ForbiddenError(`append an entry of type ${type}`, 'only members append it');
}

export function tooNew(version: unknown): InvalidError {
  return new InvalidError('entry.version', version, 'upgrade the members before their clients');
}
