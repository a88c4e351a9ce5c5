// What a process can read, and what follows from that for the log and for the process.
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

/** Returns what a process lacks to continue a log; `undefined` if it lacks nothing. */
export function lackOf({ formats, entryTypes, versions }: Abilities, used: LogUsage): string | undefined {
  const type = used.entryTypes.find((each) => entryTypes?.includes(each) === false);
  if (type !== undefined) return `the type ${showText(type)}`;
  // Until its first switch, any version continues a state. Afterwards, a module that has dropped `previous` too early cannot.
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

/** A process without a state of its own may be another program, which no reload will change. So it holds back only the library's formats. */
export function standbyOf(name: string, { formats, hasOwnState, entryTypes }: Abilities): Standby {
  const counts = (format: string): boolean => hasOwnState || format in ofLibrary();
  return {
    name,
    reads: (format) => (counts(format) ? (formats[format] ?? 1) : Number.POSITIVE_INFINITY),
    handles: (type) => !hasOwnState || entryTypes?.includes(type) !== false,
  };
}

/**
 * 0.3 keeps a directory whose log it cannot apply, so it holds back every type. 0.4 gives such a directory up, and nobody knows its module,
 * so it holds back only the switch to another version, which it lacks.
 */
const ofRelease = {
  '0.3': { formats: { leases: 3, coordination: 2, maps: 3 }, hasOwnState: true, entryTypes: [] },
  '0.4': { formats: { leases: 3, coordination: 2, maps: 4 }, hasOwnState: false },
} as const;

export const isBeyondOldest = (used: LogUsage): boolean => lackOf(ofRelease['0.3'], used) !== undefined;

/** Returns the one standby that stands for all processes without a card. */
export function cardlessStandby({ oldest, pids }: Cardless, used: LogUsage): Standby | undefined {
  if (oldest === undefined) return undefined;
  // Once the log is beyond 0.3, waiting protects no such process. It would only hinder 0.4 on a main thread, which looks the same.
  const release = isBeyondOldest(used) ? '0.4' : oldest;
  const name = `a process of paxakos 0.4 or older${pids.length > 0 ? ` (${pids.join(' or ')})` : ''}`;
  const standby = standbyOf(name, ofRelease[release]);
  return { ...standby, reads: (format) => (format === 'memberVersion' ? 1 : standby.reads(format)) };
}
