import type { Founding, Message, Proposal } from '../../../src/contracts/index.ts';
import type { DurableRecord } from '../../../src/protocol/index.ts';
import type { ProtocolEvent, Settlement } from '../../../src/protocol/terms/effect.ts';
import { numberOf, textOf } from './entries.ts';

const decoder = new TextDecoder();

function range(from: number, to: number): string {
  return from === to ? `${from}` : `${from}-${to}`;
}

function proposals(list: readonly Proposal[]): string {
  return list.map(({ round, number, entry }) => `${round}=${textOf(entry)}@${numberOf(number)}`).join(' ');
}

function incarnationsOf({ incarnations }: Founding): string {
  return incarnations.map(([, incarnation]) => incarnation).join(' ');
}

/** Returns a message as one line. */
export function describeMessage(message: Message): string {
  switch (message.type) {
    case 'prepare':
      return `prepare ${numberOf(message.number)} from ${message.from}`;
    case 'promise': {
      const { number, incarnation, from, through, accepted, committed } = message;
      const span = through === Number.MAX_SAFE_INTEGER ? `from ${from}` : range(from, through);
      const reported = accepted.length === 0 ? '' : ` accepted ${proposals(accepted)}`;
      return `promise ${numberOf(number)} ${span} by ${incarnation}${reported} committed ${committed}`;
    }
    case 'supplanted':
      return `supplanted ${numberOf(message.refused)} by ${numberOf(message.greatest)}`;
    case 'converged':
      return `converged ${message.round}, not ${numberOf(message.refused)}, committed ${message.committed}`;
    case 'abstention':
      return `abstention ${numberOf(message.number)} by ${message.incarnation}`;
    case 'propose': {
      const { number, from, entries, repeated } = message;
      const verb = repeated ? 'repeat' : 'propose';
      return `${verb} ${numberOf(number)} ${range(from, from + entries.length - 1)}: ${entries.map(textOf).join(' ')}`;
    }
    case 'acceptance': {
      const { number, incarnation, from, to, committed } = message;
      return `acceptance ${numberOf(number)} ${range(from, to)} by ${incarnation} committed ${committed}`;
    }
    case 'rejection':
      return `rejection ${numberOf(message.number)} ${message.round} by ${message.incarnation}`;
    case 'commit': {
      const { number, from, ids } = message;
      const names = ids.map((id) => (id.length === 0 ? 'noop' : decoder.decode(id)));
      return `commit ${numberOf(number)} ${range(from, from + ids.length - 1)}: ${names.join(' ')}`;
    }
    default:
      return describeOther(message);
  }
}

function describeOther(message: Message): string {
  switch (message.type) {
    case 'lead':
      return `lead ${numberOf(message.number)}`;
    case 'support':
      return `support ${numberOf(message.number)} by ${message.incarnation} committed ${message.committed}`;
    case 'entries':
      return `entries ${proposals(message.entries)} committed ${message.committed}`;
    case 'offer':
      return `offer ${textOf(message.entry)}`;
    case 'received':
      return `received ${decoder.decode(message.id)}`;
    case 'fetch':
      return `fetch ${range(message.from, message.to)}`;
    case 'progress': {
      const { committed, retained, reply } = message;
      return `progress ${committed} retained ${retained}${reply ? ', and you?' : ''}`;
    }
    case 'inquire':
      return `inquire ${message.round}`;
    case 'readQuery':
      return `readQuery ${message.query} through ${message.through}${message.mustBid ? ' must bid' : ''}`;
    case 'readAnswer':
      return `readAnswer ${message.query} last ${message.last}${message.isLeader ? ' leads' : ''}`;
    case 'meet':
      return `meet ${message.incarnation}, ${message.bound ? 'bound to' : 'met'} ${incarnationsOf(message.founding)}`;
    case 'founded':
      return `founded ${incarnationsOf(message.founding)} committed ${message.committed}`;
    case 'rejoin':
      return `rejoin ${message.incarnation} since ${message.since ?? '?'} attempt ${message.attempt}`;
    case 'announce':
      return `announce ${message.incarnation}`;
    case 'announced':
      return `announced ${message.life}`;
    case 'challenge':
    case 'occupied':
      return `${message.type} ${message.incarnation}`;
    case 'response':
      return `response ${message.incarnation}${message.voted ? ', voted' : ''}`;
    case 'overlap':
      return `overlap ${message.incarnation} ${message.life}${message.voted ? ', voted' : ''}`;
    default:
      return message.type;
  }
}

/** Returns a record as one line. */
export function describeRecord(record: DurableRecord): string {
  switch (record.type) {
    case 'identity':
      return `identity ${record.incarnation}`;
    case 'founding':
      return `founding ${incarnationsOf(record.founding)}`;
    case 'late':
      return 'late';
    case 'bind':
      return `bind ${incarnationsOf(record.founding)}`;
    case 'promise':
      return `promise ${numberOf(record.number)}`;
    case 'accept': {
      const { number, from, entries } = record;
      return `accept ${numberOf(number)} ${range(from, from + entries.length - 1)}: ${entries.map(textOf).join(' ')}`;
    }
    case 'commit':
      return `commit ${numberOf(record.number)} ${range(record.from, record.to)}`;
    case 'entries':
      return `entries ${proposals(record.entries)}`;
    default:
      return (record as { type: string }).type;
  }
}

/** Returns an event as one line; `undefined` if it would only clutter the transcript. */
export function describeEvent(event: ProtocolEvent): string | undefined {
  switch (event.type) {
    case 'commit':
      return `commits ${event.from === event.to ? event.from : `${event.from}-${event.to}`} under ${numberOf(event.number)}`;
    case 'activate': {
      const { participation } = event;
      return `is ${participation.type}${participation.type === 'partiallyActive' ? ` from ${participation.from}` : ''}`;
    }
    case 'gaps':
      return `has gaps ${event.gaps.map(({ from, to }) => range(from, to)).join(' ') || '-'}`;
    case 'stranded':
      return `is stranded at ${event.round}, the others retain ${event.retained}`;
    case 'outdated':
      return `does not handle ${event.entryType} in ${event.round}`;
    case 'replaced':
      return `reports that ${event.rejectedBy.join(' ')} rejected ${event.id} in ${event.round}`;
    case 'rejects':
      return `reports that ${event.peer} rejects proposals: ${decoder.decode(event.data)}`;
    case 'memberChange':
      return event.refusal === undefined ? undefined : `refuses the change in ${event.round}: ${event.refusal}`;
    case 'difference':
      return `notes: ${event.reason}`;
    case 'disk':
      return event.isSlow ? `waits ${event.ms} ms for its disk` : 'has a disk that keeps up again';
    case 'founding':
      return event.waitingFor.length > 0 ? `waits for ${event.waitingFor.join(' ')}` : undefined;
    case 'distrust':
      return `blames ${event.peer}: ${event.reason}`;
    default:
      return undefined;
  }
}

export function describeSettlement(settlement: Settlement): string {
  if (settlement.type === 'committed') return `committed in ${settlement.round}`;
  return `failed: ${settlement.failure.code}, effect ${settlement.failure.effect}`;
}
