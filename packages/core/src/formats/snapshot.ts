import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { clusterBytesMax } from '../bytes/byte-writer.ts';
import {
  boolean,
  bytesOf,
  concurrency,
  list,
  longId,
  nodeId,
  number,
  optional,
  readWhole,
  record,
  round,
  storedAs,
  text,
  union,
  varint,
} from '../bytes/layout.ts';
import type { CoordNum, Participation, Proposal, RoundNum, SnapshotSource } from '../contracts/index.ts';
import { SnapshotError } from '../contracts/index.ts';
import type { Epoch, SnapshotImage } from '../protocol/index.ts';
import { sameCoordNum } from '../protocol/terms/coord-num.ts';
import type { LogFacts } from '../protocol/terms/snapshot-image.ts';
import { byNode, fact, founding, incarnations, members, nodeInfo } from './members.ts';
import { proposals } from './proposals.ts';
import { encodeSections, type Section, SectionReader } from './snapshot-sections.ts';

const epoch = record<Epoch>({
  from: round,
  members: list(nodeInfo, 3),
  incarnations: storedAs(
    incarnations,
    (map: Epoch['incarnations']) => [...map],
    (pairs): Epoch['incarnations'] => new Map(pairs),
  ),
});

/** The first section of a snapshot: its metadata (`SnapshotImage`), without the proposals and sessions, which have sections of their own. */
type Head = Omit<SnapshotImage, 'accepted' | 'committed' | 'sessions' | 'version' | 'isCopy' | 'isMigrated'> & {
  readonly version: number;
};

const head = record<Head>({
  cluster: text(clusterBytesMax),
  node: nodeId,
  incarnation: longId,
  secret: longId,
  round: varint,
  final: boolean,
  version: varint,
  founding,
  facts: record<LogFacts>({ members, concurrency, nodes: byNode(fact, 4), reach: varint, epochs: list(epoch, 3) }),
  participation: union<Participation>('unknown participation type', {
    passive: [0, record({})],
    active: [1, record({})],
    partiallyActive: [2, record({ from: round })],
  }),
  promised: optional(number),
  greatest: optional(number),
});

/** The committed entries in a snapshot. If an entry is also among the accepted proposals, only its round is stored. The others are stored in full. */
interface Commits {
  readonly rounds: readonly RoundNum[];
  readonly others: readonly Proposal[];
}

const commits = record<Commits>({ rounds: list(round, 1), others: proposals });

/** The maximum total size of the entries in one section of proposals, in bytes. A larger entry has a section of its own. */
const proposalsBytesMax = 65_536;

/** Yields the bytes of a snapshot. `parts` is the encoded state. */
export function encodeSnapshot(image: SnapshotImage, parts: Iterable<Uint8Array>): Generator<Uint8Array> {
  return encodeSections(sectionsOf(image, parts), image.isMigrated === true ? 2 : 1);
}

function* sectionsOf(image: SnapshotImage, parts: Iterable<Uint8Array>): Generator<Section> {
  const { accepted, committed } = image;
  yield { type: 'image', bytes: bytesOf(head, { ...image, version: image.version ?? 1 }) };
  // An empty `accepted` section encodes `isCopy`. No snapshot has such a section for another reason.
  if (image.isCopy === true) yield { type: 'accepted', bytes: bytesOf(proposals, []) };
  for (const group of groupsOf(accepted)) yield { type: 'accepted', bytes: bytesOf(proposals, group) };
  const numbers = new Map(accepted.map((proposal) => [proposal.round, proposal.number]));
  for (const group of groupsOf(committed))
    yield { type: 'committed', bytes: bytesOf(commits, commitsOf(group, numbers)) };
  for (const bytes of image.sessions ?? []) yield { type: 'sessions', bytes };
  for (const bytes of parts) yield { type: 'state', bytes };
}

function* groupsOf(all: readonly Proposal[]): Generator<readonly Proposal[]> {
  let from = 0;
  let bytes = 0;
  for (const [index, { entry }] of all.entries()) {
    if (index > from && bytes + entry.bytes.length > proposalsBytesMax) {
      yield all.slice(from, index);
      from = index;
      bytes = 0;
    }
    bytes += entry.bytes.length;
  }
  if (from < all.length) yield all.slice(from);
}

/** A snapshot that is being read. Its image, which is everything except the state, has been read already. The state has not. */
export interface OpenedSnapshot {
  readonly image: SnapshotImage;
  /** The parts of the encoded state. They can be read once. After the last one, the whole snapshot has been checked. */
  readonly parts: AsyncIterableIterator<Uint8Array>;
}

/**
 * Reads the image of a snapshot, which is everything except the state. Rejects with a `SnapshotError` if the bytes are truncated, damaged, of
 * another version, or not a snapshot. Also rejects with any error that `check` throws. The bytes must not change until the last part has been read.
 */
export async function openSnapshot(
  source: SnapshotSource,
  check: (image: SnapshotImage) => void = () => {},
): Promise<OpenedSnapshot> {
  const reader = new SectionReader();
  const sections = sectionsIn(reader, source instanceof Uint8Array ? [source] : source);
  const decoder = new ImageDecoder();
  for (;;) {
    const next = await sections.next();
    if (next.done === true) throw new SnapshotError('the snapshot is malformed: it has no state');
    try {
      if (decoder.take(next.value)) continue;
      const image = decoder.whole(reader.version);
      check(image);
      return { image, parts: partsIn(next.value, sections) };
    } catch (error) {
      // Ending the generator also closes the source stream.
      await sections.return(undefined);
      throw error;
    }
  }
}

/** Returns the image (everything except the state) of a snapshot in memory. Throws a `SnapshotError` as `openSnapshot` does. */
export function decodeImage(bytes: Uint8Array): SnapshotImage {
  const reader = new SectionReader();
  const image = new ImageDecoder();
  reader.add(bytes);
  for (let section = reader.next(); section !== undefined; section = reader.next()) if (!image.take(section)) break;
  return image.whole(reader.version);
}

async function* sectionsIn(
  reader: SectionReader,
  chunks: Exclude<SnapshotSource, Uint8Array>,
): AsyncGenerator<Section> {
  for await (const chunk of chunks) {
    reader.add(chunk);
    for (let section = reader.next(); section !== undefined; section = reader.next()) yield section;
  }
  if (!reader.hasEnded) throw new SnapshotError('the snapshot is damaged: it ends too early');
}

async function* partsIn(first: Section, sections: AsyncGenerator<Section>): AsyncGenerator<Uint8Array> {
  if (first.type === 'state') yield first.bytes;
  for await (const { type, bytes } of sections) if (type === 'state') yield bytes;
}

/** Collects the image of a snapshot, which is everything except the state, from its sections. */
class ImageDecoder {
  #image: Head | undefined;
  #isCopy = false;
  readonly #accepted = new Map<RoundNum, Proposal>();
  readonly #committed: Proposal[] = [];
  readonly #sessions: Uint8Array[] = [];

  /** Reads a section. Returns false if the section belongs to the state. */
  take({ type, bytes }: Section): boolean {
    if (type === 'state' || type === 'end') return false;
    if (type === 'sessions') {
      this.#sessions.push(bytes.slice());
      return true;
    }
    // Copy the section first. The decoded entries are views of it, and would otherwise keep the larger buffer behind `bytes` in memory.
    const reader = new ByteReader(bytes.slice());
    try {
      if (type === 'image') this.#image = readWhole(head, reader);
      else if (type === 'accepted') this.#accept(readWhole(proposals, reader));
      else this.#committed.push(...committedIn(readWhole(commits, reader), this.#accepted));
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error;
      throw new SnapshotError(`the snapshot is malformed: ${error.message}`, { cause: error });
    }
    return true;
  }

  #accept(group: readonly Proposal[]): void {
    if (group.length === 0) this.#isCopy = true;
    for (const proposal of group) this.#accepted.set(proposal.round, proposal);
  }

  whole(format: number): SnapshotImage {
    if (this.#image === undefined) throw new SnapshotError('the snapshot is malformed: its beginning is missing');
    const sessions = this.#sessions.length > 0 && { sessions: this.#sessions };
    const origin = this.#isCopy && { isCopy: true };
    return {
      ...this.#image,
      ...sessions,
      ...origin,
      ...(format === 2 && { isMigrated: true }),
      accepted: [...this.#accepted.values()],
      committed: this.#committed,
    };
  }
}

function commitsOf(committed: readonly Proposal[], accepted: ReadonlyMap<RoundNum, CoordNum>): Commits {
  const isAccepted = (proposal: Proposal): boolean => sameCoordNum(accepted.get(proposal.round), proposal.number);
  const others = committed.filter((proposal) => !isAccepted(proposal));
  return { rounds: committed.filter(isAccepted).map((proposal) => proposal.round), others };
}

function committedIn({ rounds, others }: Commits, accepted: ReadonlyMap<RoundNum, Proposal>): readonly Proposal[] {
  const held = rounds.flatMap((each) => accepted.get(each) ?? []);
  if (held.length < rounds.length) throw new MalformedError('a committed entry is missing');
  return [...held, ...others].sort((a, b) => a.round - b.round);
}
