// Goal: the webhooks of a customer arrive in the order of their commits, through an error, a SIGKILL and a rolling deployment.
// Method: real processes of the sample. The receiver leaves a request of each customer open while a process is replaced.
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { isVerifying, until } from '@paxakos/testing';
import test from 'ava';
import { type Terminal, UserFolder } from './user-folder.ts';

interface Webhook {
  readonly key: string;
  readonly customer: string;
  readonly token: number;
}

const customers = ['ada', 'bob'];
const signals: NodeJS.Signals[] = isVerifying ? ['SIGKILL', 'SIGTERM', 'SIGTERM'] : ['SIGKILL', 'SIGTERM'];

test('H121: webhooks keep their order through an error, a SIGKILL and a rolling deployment', async (t) => {
  const seen: Webhook[] = [];
  const acknowledged = new Set<string>();
  /** While this list exists, the receiver gives no answer. */
  let open: ServerResponse[] | undefined;
  const server = createServer((request, response) => {
    void json(request).then((body) => {
      const { key } = body as Webhook;
      seen.push(body as Webhook);
      if (open !== undefined) return void open.push(response);
      response.statusCode = seen.length === 1 ? 503 : 200;
      if (response.statusCode === 200) acknowledged.add(key);
      response.end();
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => server.close().closeAllConnections());
  const folder = await new UserFolder(t).save('webhooks');
  const start = async (): Promise<Terminal> => {
    const terminal = folder.start('webhooks', `http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    await terminal.prints(/^ready$/);
    return terminal;
  };
  const committed: Omit<Webhook, 'token'>[] = [];
  /** The processes take turns with the changes of each order. */
  async function order(number: number, terminals: readonly Terminal[]): Promise<void> {
    for (const [at, status] of ['created', 'paid'].entries())
      for (const customer of customers) {
        const [terminal, id] = [terminals[at % terminals.length] as Terminal, `${customer}-${number}`];
        terminal.type(`${customer} ${id} ${status}`);
        await terminal.prints(new RegExp(`^stored ${customer} ${id} ${status}$`));
        committed.push({ customer, key: `${id}/${status}` });
      }
  }
  const delivered = (): Promise<unknown> => until('all webhooks', () => acknowledged.size === committed.length);

  // The only process sends all webhooks, so each replacement interrupts one of each customer.
  let running = await start();
  await order(0, [running]);
  for (const [at, signal] of signals.entries()) {
    await delivered();
    const held: ServerResponse[] = [];
    open = held;
    await order(2 * at + 1, [running]);
    await until('an open request of each customer', () => held.length >= customers.length);
    const next = await start();
    await order(2 * at + 2, [next, running]);
    open = undefined;
    t.is(await running.end(signal), signal === 'SIGKILL' ? null : 0);
    running = next;
  }
  await delivered();

  for (const name of customers) {
    const all = seen.filter(({ customer }) => customer === name);
    const withoutRepeats = all.filter(({ key }, at) => key !== all[at - 1]?.key);
    t.deepEqual(
      withoutRepeats.map(({ key }) => key),
      committed.filter(({ customer }) => customer === name).map(({ key }) => key),
    );
    t.true(all.length >= withoutRepeats.length + signals.length, 'each interrupted webhook is sent again');
    t.true(all.every(({ token }, at) => token > (all[at - 1]?.token ?? 0)));
  }
});
