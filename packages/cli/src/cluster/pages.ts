import type { Page } from '@paxakos/admin';
import { say } from '../terminal/output.ts';
import type { AdminClient } from './admin-client.ts';

/** The number of items that a request asks for. A value can have 1 MiB, so a larger page could exceed the 256 MiB that an answer may have. */
const pageItems = 200;

/** Warns if an answer may be old. */
export function warnIfStale({ isStale }: { readonly isStale: boolean }): void {
  if (isStale) say('warning: no majority has confirmed this answer, so it may be old');
}

/** Yields all pages of a list. `lastOf` returns the last name of a page. The request for the next page sends that name in the field `bound`. */
export async function* pagesOf<Answer extends Page>(
  client: AdminClient,
  path: string,
  fields: object,
  lastOf: (page: Answer) => string | undefined,
  bound: 'after' | 'before' = 'after',
): AsyncGenerator<Answer> {
  for (let after: string | undefined; ;) {
    const page = await client.get<Answer>(path, { ...fields, [bound]: after, limit: pageItems });
    yield page;
    after = lastOf(page);
    if (!page.hasMore || after === undefined) return;
  }
}
