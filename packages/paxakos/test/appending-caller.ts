// A leader, a follower or a client that appends numbers without waiting, in a cluster on a virtual clock.
import type { FieldsSchema, MemberDefinition } from '../src/index.ts';
import { member, note, upTo } from './journal.ts';
import { MemberCluster } from './member-cluster.ts';

export interface Caller {
  append(entry: object, options?: object): Promise<{ readonly round: number }>;
  health(): Promise<{ isHealthy: boolean; details: readonly { code: string; message: string }[] }>;
  query(name: 'of', by: string): Promise<number[]>;
}

export const places = ['leader', 'follower', 'client'] as const;

export async function started(
  place: (typeof places)[number],
  more: object = {},
  given: MemberDefinition | null = member,
) {
  const definition = given ?? undefined;
  const cluster = await new MemberCluster().startAll(definition, more);
  const { clock, network } = cluster;
  network.setAll({ delayMs: 1 });
  await clock.run(cluster.node('a').append(note('first', 0)));
  await clock.pass(100);
  const leader = cluster.node('a').leader as string;
  const follower = ['a', 'b', 'c'].find((id) => id !== leader) as string;
  const id = { leader, follower, client: 'client' }[place];
  const caller = (place === 'client' ? await cluster.connect(definition, id) : cluster.node(id)) as unknown as Caller;
  const order = (by = 'x'): Promise<number[]> => clock.run(caller.query('of', by));
  /** Appends `count` numbers, one every `gapMs`. Resolves to the codes of the errors. */
  const stream = async (
    count: number,
    gapMs: number,
    entryOf = (n: number): object => note('x', n),
    options?: object,
  ) => {
    const all: Promise<unknown>[] = [];
    for (const n of upTo(count)) {
      all.push(caller.append(entryOf(n), options).then(undefined, ({ code }) => code));
      if (gapMs > 0) await new Promise<void>((resolve) => clock.view().after(gapMs, resolve));
    }
    return (await Promise.all(all)).filter((result) => typeof result === 'string');
  };
  return { cluster, clock, network, leader, follower, id, caller, order, stream };
}

/** Accepts every entry but those whose number `refuses`. With `after`, the answer takes that many turns of the microtask queue. */
export function schema(refuses: (n: number) => boolean, after = 0): FieldsSchema<never> {
  const resultOf = (value: unknown) => (refuses(Object(value).n) ? { issues: [{ message: 'no' }] } : { value });
  const later = async (value: unknown) => {
    for (const _ of upTo(after)) await Promise.resolve();
    return resultOf(value);
  };
  return { '~standard': { version: 1, validate: (after > 0 ? later : resultOf) as never } };
}
