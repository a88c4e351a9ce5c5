import type { ClusterLink, QueryOptions } from '@paxakos/link';
import type { KeySelection } from '../../state/entries/key-selection.ts';
import type { ChangeBatch } from '../watches/waiting-watches.ts';

interface OpenRequest {
  readonly after: number;
  watches: number;
}

/**
 * Polls for the changes of a client's watches, and lets watches of the same keys share a request. Such watches are usually at different versions,
 * because other keys change meanwhile. So a watch joins an open request for an earlier version, and skips the changes that it already has.
 */
export class ChangeRequests {
  readonly #link: ClusterLink;
  /** The requests of each selection that have no answer yet. */
  readonly #open = new Map<string, Set<OpenRequest>>();

  constructor(link: ClusterLink) {
    this.#link = link;
  }

  async next(selection: KeySelection, after: number, options: QueryOptions): Promise<ChangeBatch> {
    const ask = async (from: number): Promise<ChangeBatch> =>
      (await this.#link.query<ChangeBatch>('maps/changes', { ...selection, after: from }, options)).value;
    const key = JSON.stringify(selection);
    const requests = this.#open.get(key) ?? new Set();
    const request = upTo(requests, after) ?? { after, watches: 0 };
    this.#open.set(key, requests.add(request));
    request.watches += 1;
    const batch = await ask(request.after).finally(() => {
      request.watches -= 1;
      const isOver = request.watches === 0 || options.signal?.aborted !== true;
      if (isOver && requests.delete(request) && requests.size === 0) this.#open.delete(key);
    });
    if (request.after === after) return batch;
    // The shared request's earlier version may have left the member's history, while this watch's version has not. Ask again alone.
    if (batch.changes === null) return ask(after);
    return { version: Math.max(after, batch.version), changes: batch.changes.filter(({ version }) => version > after) };
  }
}

function upTo(requests: Iterable<OpenRequest>, version: number): OpenRequest | undefined {
  for (const request of requests) if (request.after <= version) return request;
  return undefined;
}
