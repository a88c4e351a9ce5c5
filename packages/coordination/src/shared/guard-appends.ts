import { OpenCalls } from '@paxakos/core/internal';
import { outsideTransactions } from './running-transaction.ts';

/** Limits the open appends of a client, and refuses those from the function of a transaction. Applications do not need this function. */
export function guardAppends<Client extends { readonly append: unknown }>(client: Client): Client {
  return outsideTransactions('', new OpenCalls().limit('', client, ['append']), ['append']);
}
