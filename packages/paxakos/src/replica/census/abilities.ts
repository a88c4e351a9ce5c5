// The formats and entry types that a process can read. They limit what the log may use, and decide whether the process can host the member.
import { coordinated, type LogUsage } from '@paxakos/coordination';
import { InvalidError, type Standby } from '@paxakos/core';
import { showText } from '@paxakos/core/contracts';
import { storageFormat, ticketFormat } from '@paxakos/core/plugin-kit';
import type { DefinedMember } from '../../member/member-definition.ts';
import { chainOf, handledTypesOf } from '../../member/member-versions.ts';
import type { Card, Cardless } from '../folder/census-files.ts';

export type Abilities = Pick<Card, 'formats' | 'hasOwnState' | 'entryTypes' | 'versions'>;

const ofLibrary = (): Card['formats'] => ({
  ...coordinated().formats,
  [storageFormat.name]: storageFormat.version,
  [ticketFormat.name]: ticketFormat.version,
});

export function abilitiesOf(definition: DefinedMember | undefined): Abilities {
  const { state, version = 1 } = definition ?? {};
  const formats = { ...state?.formats, ...ofLibrary(), ...(state && { version, memberVersion: version }) };
  const versions = chainOf(definition ?? {}).map((each) => each.version ?? 1);
  return { formats, versions, hasOwnState: state !== undefined, entryTypes: handledTypesOf(definition ?? {}) };
}

/**
 * Returns the name of an entry type, a member version or a format that the log has used, but that a process cannot read. Returns
 * `undefined` if the process can read them all.
 */
export function lackOf({ formats, entryTypes, versions }: Abilities, used: LogUsage): string | undefined {
  const type = used.entryTypes.find((each) => entryTypes?.includes(each) === false);
  if (type !== undefined) return `the type ${showText(type)}`;
  // Before the first version switch, any version can continue the log. After a switch, the module must contain the version in force.
  const { memberVersion = 1 } = used.formats;
  if (memberVersion > 1 && !versions?.includes(memberVersion)) return `version ${memberVersion} of the member`;
  const [name, version] = Object.entries(used.formats).find(([each, needed]) => (formats[each] ?? 1) < needed) ?? [];
  return name && `version ${version} of the format "${name}"`;
}

export function unfitError(lack: string): InvalidError {
  const remedy =
    'run the latest member module and release of paxakos here, or pass canHost: false. Keep a process with that code running, or nobody can host';
  return new InvalidError('member', undefined, remedy, `lacks ${lack}, which the log has used`);
}

/**
 * Describes a process as a standby, that is, as a possible next host. The log begins to use only formats and entry types that all standbys
 * can read. A process without an application state may be a different program, which will never get the member module. So such a process
 * limits only the library's own formats.
 */
export function standbyOf(name: string, { formats, hasOwnState, entryTypes }: Abilities): Standby {
  const counts = (format: string): boolean => hasOwnState || format in ofLibrary();
  return {
    name,
    reads: (format) => (counts(format) ? (formats[format] ?? 1) : Number.POSITIVE_INFINITY),
    handles: (type) => !hasOwnState || entryTypes?.includes(type) !== false,
  };
}

/**
 * What the releases 0.3 and 0.4 are assumed to read, because their processes do not publish that in a card file.
 * Release 0.3 keeps the directory locked even if it cannot apply the log, so it blocks every new entry type.
 * Release 0.4 unlocks such a directory, and its member module is unknown. So it blocks no entry type, but only version
 * switches, which it does not support.
 */
const ofRelease = {
  '0.3': { formats: { leases: 3, coordination: 2, maps: 3 }, hasOwnState: true, entryTypes: [] },
  '0.4': { formats: { leases: 3, coordination: 2, maps: 4 }, hasOwnState: false },
} as const;

export const isBeyondOldest = (used: LogUsage): boolean => lackOf(ofRelease['0.3'], used) !== undefined;

/** Returns one standby (a possible next host) that stands for all processes of release 0.4 or older, which publish no card with what they can read. */
export function cardlessStandby({ oldest, pids }: Cardless, used: LogUsage): Standby | undefined {
  if (oldest === undefined) return undefined;
  // If the log already uses something that release 0.3 cannot read, assume release 0.4. Holding back further formats would no longer help a 0.3
  // process. It would only penalise a 0.4 process that hosts on its main thread, which looks like a 0.3 process from here.
  const release = isBeyondOldest(used) ? '0.4' : oldest;
  const name = `a process of paxakos 0.4 or older${pids.length > 0 ? ` (${pids.join(' or ')})` : ''}`;
  const standby = standbyOf(name, ofRelease[release]);
  return { ...standby, reads: (format) => (format === 'memberVersion' ? 1 : standby.reads(format)) };
}
