import { OpenCalls } from '@paxakos/core/internal';
import { entryBytesMax } from '@paxakos/link/internal';
import { outsideTransactions } from './running-transaction.ts';

/** Limits the open appends of a client, and refuses those from the function of a transaction. Applications do not need this function. */
export function guardAppends<Client extends { readonly append: unknown }>(client: Client): Client {
  const openCalls = new OpenCalls({ append: { callBytesMax: entryBytesMax } });
  return outsideTransactions('', openCalls.limit('', client, ['append']), ['append']);
}
