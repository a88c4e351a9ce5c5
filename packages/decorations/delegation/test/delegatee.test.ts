// Goal: a delegatee serves only the sessions that it has opened, keeps a limited number of them, and takes no change from a removed node.
// Method: call it without a node.
import test from 'ava';
import { decodeDelegationMessage } from '../src/decode-delegation-message.ts';
import { Delegatee } from '../src/delegatee.ts';

function delegatee(seed = 1) {
  const sent: Uint8Array[] = [];
  let last = seed;
  const random = (): number => {
    last = (last * 48_271) % 2_147_483_647;
    return last / 2_147_483_647;
  };
  const channel = { send: (_: unknown, bytes: Uint8Array) => sent.push(bytes.slice()) };
  const host = {
    random,
    clock: { now: () => 0 },
    node: { members: { all: [{ id: 'member' }] } },
    openRounds: () => ({ clusters: [{ members: [{ id: 'member' }, { id: 'removed' }] }] }),
    receiveAppend: (append: object) => append,
  };
  const begun: string[] = [];
  const local = { begin: ({ id }: { id: string }) => void begun.push(id) };
  const server = new Delegatee(host as never, channel as never, () => 0, {} as never, local as never);
  const answer = () => decodeDelegationMessage(sent.pop() as Uint8Array);
  return {
    begun,
    append: (id: string, session: string, isChange: boolean): void => {
      const item = {
        type: 'append',
        id: isChange ? 2 : 1,
        entryId: `${isChange ? 'change' : 'entry'} of ${id}`,
        isChange,
      };
      server.requests({ id }, { type: 'requests', session, floor: 1, items: [item as never] });
    },
    open: (id: string, nonce = '0'): string => {
      server.hello({ id }, nonce.repeat(32));
      return (answer() as { session: string }).session;
    },
    serves: async (id: string, session: string): Promise<boolean> => {
      server.requests({ id }, { type: 'requests', session, floor: 1, items: [] });
      await Promise.resolve();
      return answer()?.type === 'answers';
    },
  };
}

test('Delegatee: refuses the session of another peer, and a session from before its restart', async (t) => {
  const first = delegatee();
  const session = first.open('b');
  t.true(await first.serves('b', session));
  t.false(await first.serves('c', session));
  const restarted = delegatee(2);
  t.false(await restarted.serves('b', session));
  restarted.open('b');
  t.false(await restarted.serves('b', session));
});

test('Delegatee: keeps the 256 sessions that were used last', async (t) => {
  const { open, serves } = delegatee();
  const sessions = Array.from({ length: 257 }, (_, at) => open(`peer ${at}`));
  t.false(await serves('peer 0', sessions[0] as string));
  t.true(await serves('peer 1', sessions[1] as string));
});

test('Delegatee: a third session of a peer ends its first one', async (t) => {
  const { open, serves } = delegatee();
  const [first, second] = ['1', '2', '3'].map((nonce) => open('b', nonce));
  t.false(await serves('b', first as string));
  t.true(await serves('b', second as string));
});

test('P14: a removed node that still votes may send entries but no change, and a stranger neither', (t) => {
  const { append, begun, open } = delegatee();
  for (const id of ['member', 'removed', 'stranger']) {
    const session = open(id);
    for (const isChange of [false, true]) append(id, session, isChange);
  }
  t.deepEqual(begun, ['entry of member', 'change of member', 'entry of removed']);
});
