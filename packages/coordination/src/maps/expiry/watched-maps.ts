import type { InternalHost } from '@paxakos/core/internal';
import { PeerQuestions } from '../../shared/peer-questions.ts';

/** The pause between two full entries of deletions in a watched map, in milliseconds. It lets the watches read before their backlogs overflow. */
export const pauseForWatchesMs = 20;

/** The answers of the other members count for this many milliseconds. */
const validMs = 1_000;
/** A member that watches more maps than this does not list them. */
const listedMapsMax = 64;

/** The watches of this member. */
interface LocalWatches {
  readonly watchedMaps: readonly string[];
  isWatched(map: string): boolean;
}

interface Answer {
  /** Absent if any map may be watched. */
  readonly maps?: readonly string[];
}

/** Tells which maps are watched, on any member. The watches of a member's clients stay in its feed between two polls, as backlogs. */
export class WatchedMaps {
  readonly #host: InternalHost;
  readonly #feed: LocalWatches;
  readonly #questions: PeerQuestions<Answer>;
  #ofPeers: { readonly maps: ReadonlySet<string>; readonly until: number } | undefined;
  #isAsking = false;

  constructor(host: InternalHost, feed: LocalWatches) {
    this.#host = host;
    this.#feed = feed;
    this.#questions = new PeerQuestions(host, 'watched', async () => {
      const maps = feed.watchedMaps;
      return maps.length > listedMapsMax ? {} : { maps };
    });
  }

  /** Returns false only if no member has a watch of this map. The other members count as watching, unless all have just answered `askPeers`. */
  mayHave(map: string): boolean {
    if (this.#feed.isWatched(map)) return true;
    if (this.#host.node.members.all.length === 1) return false;
    const ofPeers = this.#ofPeers;
    return ofPeers === undefined || this.#host.clock.now() > ofPeers.until || ofPeers.maps.has(map);
  }

  /** Asks the other members in the background, unless a question is open. */
  askPeers(): void {
    if (this.#isAsking) return;
    this.#isAsking = true;
    const { peers } = this.#questions;
    const until = this.#host.clock.now() + validMs;
    void this.#questions.ask(peers, new Uint8Array()).then((answers) => {
      const lists = peers.map((id) => answers.get(id)?.maps);
      this.#ofPeers = lists.every(Array.isArray) ? { maps: new Set(lists.flat()), until } : undefined;
      this.#isAsking = false;
    });
  }
}
