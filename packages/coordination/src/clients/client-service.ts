import { InvalidError, type Need } from '@paxakos/core/contracts';

/** Answers one kind of query from clients. Requests and answers are values that `jsonCodec` can encode. */
export interface ClientService {
  /**
   * Checks a request, which may come from anyone on the bus. Returns a function that reads the answer from the state. If that function
   * returns `undefined`, the query waits for a change of the state.
   */
  prepare(request: unknown): (state: unknown) => unknown;
  /** Returns true if an entry of this type can end the wait of a query. */
  isAffectedBy(entryType: string): boolean;
}

/** The part of `node.clients` that other decorations use. */
export interface ClientServices {
  /** Lets clients send queries to a service. Call it while your decoration is installed. */
  serve(name: string, service: ClientService): void;
}

/** A decoration with these needs serves clients if `clients` was added first. */
export type ClientsNeeds = { readonly clients: Need<ClientServices, true> };

/** Throws an `InvalidError` unless a client's request is well-formed. */
export function checkRequest(request: unknown, isWellFormed: boolean): void {
  if (!isWellFormed)
    throw new InvalidError('request', request, 'run the same release on clients and members', 'is malformed');
}
