import type { Client } from '@paxakos/client';
import type { QueryCalls } from '@paxakos/coordination';
import type { ClientRecipe } from '@paxakos/coordination/internal';
import { isPaxakosError } from '@paxakos/core';
import { checkPlain, KeptPlace } from '@paxakos/core/internal';
import { ExpiredWaits } from './expired-waits.ts';
import { type DefinedMember, entryTypesOf } from './member-definition.ts';
import { versionsOf } from './member-versions.ts';

const name = 'paxakos/member';

type MemberCalls = QueryCalls & Pick<Client, 'append'>;

/**
 * Makes a client retry during a rolling reload. If the member does not know a query or an entry type that the client's own definition
 * has, the call waits for the member to be reloaded. Add `recipe` to the client, and pass the connected client to `equip`.
 */
export async function memberCalls(
  definition: DefinedMember,
): Promise<{ readonly recipe: ClientRecipe; equip(this: void, client: Pick<Client, 'append'>): void }> {
  const { describedAppends, guardAppends, queryCalls, untilReloaded } = await import('@paxakos/coordination/internal');
  const types = entryTypesOf(definition.state) ?? [];
  const versions = versionsOf(definition);
  const expired = new ExpiredWaits();
  let calls: MemberCalls;
  let append: MemberCalls['append'];
  const onClient: ClientRecipe['onClient'] = ({ link }) => {
    const isTooOld = (error: unknown): boolean =>
      (isPaxakosError(error, 'PAXAKOS_UNKNOWN_ENTRY') || isPaxakosError(error, 'PAXAKOS_UPGRADE')) &&
      error.effect === 'none' &&
      types.includes(error.entryType);
    if (versions.some(({ checks }) => checks.size > 0)) append = describedAppends(link, versions) as typeof append;
    calls = {
      ...queryCalls(link, Object.keys(definition.queries ?? {})),
      async append(entry, given = {}) {
        checkPlain('append', given, ['signal', 'ordered']);
        const place = new KeptPlace();
        const options = place.options(given);
        // Retry if the member is too old for the entry. If the entry was committed, but skipped because of a version switch, it has used up its
        // ticket (its sequence number among this client's appends), so the retry needs a new ticket number.
        const mayRepeat = (error: unknown): boolean => isTooOld(error) && (!isOvertaken(error) || place.renumber());
        const type = entry?.type;
        let wasRefused = false;
        if (options?.ordered !== false) expired.onAppend();
        try {
          const commit = await untilReloaded(link, () => append(entry, options), {
            isTooOld: mayRepeat,
            signal: options?.signal,
            onExpiry: (refusal) => expired.onExpiry(type, refusal),
            givesWay(refusal) {
              wasRefused = true;
              return isOvertaken(refusal) ? undefined : expired.givesWay(type, place);
            },
          });
          expired.onSuccess(type, wasRefused);
          return commit;
        } catch (error) {
          if (isTooOld(error) && isPaxakosError(error, 'PAXAKOS_UNKNOWN_ENTRY')) error.message += olderHost;
          throw error;
        } finally {
          place.release();
        }
      },
    };
    return {};
  };
  return {
    recipe: { name, stability: 'stable', inert: {}, onClient },
    equip(client) {
      append ??= client.append.bind(client);
      Reflect.deleteProperty(client, name);
      Object.assign(client, guardAppends(calls));
    },
  };
}

const isOvertaken = (error: unknown): boolean => isPaxakosError(error, 'PAXAKOS_UPGRADE') && error.members.size === 0;

const olderHost =
  '. This process has that type, so the member runs an older definition or none: reload its process, and pass the option member to each replica that can host';
