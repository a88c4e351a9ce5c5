// Goal: a bank with a state of its own keeps exact balances through a reload that adds a type of entry, and through the death of its host.
// Method: the real pm2 in cluster mode, under load. Each "machine" is a folder with its own release of the module, directory and port.
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { freePort } from '@paxakos/servers';
import { cases, type Failure, Starvation, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { Pm2Daemon } from './pm2-daemon.ts';
import { ask, healthAt, ReplicaSite } from './replica-site.ts';

const program = fileURLToPath(new URL('./bank-program.js', import.meta.url));

/** The second release adds fees. Each account lists its entries, so that the test can name one that is lost or applied twice. */
const releaseOf = (hasFees: boolean): string => `
import { isMainThread } from 'node:worker_threads';
import { applyWith, defineMember } from '${import.meta.resolve('paxakos')}';
function bank(frozen = { cents: 0, ids: [] }) {
  let { cents } = frozen;
  const ids = [...frozen.ids];
  const book = (id, amount) => { ids.push(id); return (cents += amount); };
  const fees = ${hasFees} ? { fee: ({ id }) => book(id, -1) } : {};
  return { apply: applyWith({ pay: ({ id }) => book(id, 5), ...fees }), freeze: () => ({ cents, ids: [...ids] }) };
}
const queries = { account: (state) => ({ ...state.freeze(), isMainThread }) };
export const member = defineMember({ state: { create: bank, thaw: bank }, queries });
`;

function deploy(folder: string, hasFees: boolean): void {
  writeFileSync(join(folder, 'next.mjs'), releaseOf(hasFees));
  renameSync(join(folder, 'next.mjs'), join(folder, 'bank.mjs'));
}

/** Sends entries of both types to each port, and remembers each answer. */
class Customers {
  readonly answers = new Map<string, string>();
  readonly #answeredAt = new Map<string, number>();
  #isOver = false;

  constructor(t: ExecutionContext, ports: readonly number[]) {
    t.teardown(() => this.end());
    for (const port of ports) for (const type of ['pay', 'fee']) void this.#loop(port, type);
  }

  async #loop(port: number, type: string): Promise<void> {
    for (; !this.#isOver; await sleep(500)) {
      const id = `${type} ${this.answers.size}`;
      this.answers.set(id, 'open');
      const answering = ask<string>(port, 'append', JSON.stringify({ id, type }))
        .then(
          (answer) => this.answers.set(id, answer),
          (error: unknown) => this.answers.set(id, `cut: ${String(error)}`),
        )
        .then(() => this.#answeredAt.set(id, Date.now()));
      // pm2 never answers a connection that it has passed to a dying process. A shorter wait would pile up entries on a slow machine.
      await Promise.race([answering, sleep(10_000, undefined, { ref: false })]);
    }
  }

  with(type: string, answer: RegExp): string[] {
    return [...this.answers].filter(([id, each]) => id.startsWith(type) && answer.test(each)).map(([id]) => id);
  }

  /** Returns the answers for a type, other than those that `expected` matches. */
  surprises(type: string, expected: RegExp): Failure[] {
    return [...this.answers]
      .filter(([id, answer]) => id.startsWith(type) && !expected.test(answer))
      .map(([id, answer]) => ({
        code: answer.split(' ')[0],
        at: this.#answeredAt.get(id) ?? 0,
        message: `${id}: ${answer}`,
      }));
  }

  async untilMore(type: string): Promise<void> {
    const count = this.with(type, /done/).length;
    await until(`entries of type ${type}`, () => this.with(type, /done/).length > count + 2);
  }

  end(): void {
    this.#isOver = true;
  }
}

async function checkAccount(t: ExecutionContext, port: number, customers: Customers): Promise<void> {
  const [done, refused] = [customers.with('', /done/), customers.with('', / none$/)];
  const { cents, ids, isMainThread } = await ask<{ cents: number; ids: string[]; isMainThread: boolean }>(
    port,
    'query',
    'account',
  );
  t.false(isMainThread);
  t.deepEqual(ids, [...new Set(ids)]);
  t.deepEqual([done.filter((id) => !ids.includes(id)), refused.filter((id) => ids.includes(id))], [[], []]);
  t.is(
    cents,
    ids.reduce((sum, id) => sum + (id.startsWith('pay') ? 5 : -1), 0),
  );
}

for (const ids of cases([['a']], [['a', 'b', 'c']]))
  test.serial(`H100 pm2: a bank on the machines ${ids.join()} survives a new type of entry, and kills`, async (t) => {
    t.timeout(600_000);
    const [site, starvation] = [new ReplicaSite(t), new Starvation(t)];
    const pm2 = new Pm2Daemon(t, site);
    const machines = await Promise.all(
      ids.map(async (id) => ({ id, folder: join(site.folder, id), port: await freePort(), bus: await freePort() })),
    );
    const transport = `tcp://${machines.map(({ id, bus }) => `${id}@127.0.0.1:${bus}`).join()}`;
    await pm2.run(['ping']);
    // The processes of a founder are ready only once all founders run.
    await Promise.all(
      machines.map(({ id, folder, port }) => {
        mkdirSync(folder);
        deploy(folder, false);
        const options = { storage: 'data', ...(ids.length > 1 && { id, members: ids, transport }) };
        return pm2.start(program, id, 2, { ...site.envOf(options), PORT: String(port) }, folder);
      }),
    );
    await pm2.untilReady(2 * ids.length);
    const customers = new Customers(
      t,
      machines.map(({ port }) => port),
    );
    for (const { id, folder } of machines) {
      await customers.untilMore('pay');
      t.deepEqual(customers.with('fee', /done/), []);
      deploy(folder, true);
      await pm2.run(['reload', id]);
      await pm2.untilReady(2 * ids.length);
    }
    await customers.untilMore('fee');
    const warnings = site.all('log').map(({ pid, value }) => `${pid}: ${value}`);
    t.deepEqual(starvation.unexcused(customers.surprises('pay', /^(open|done)$/)), [], warnings.slice(-30).join('\n'));
    // The effect of a refusal is unknown if the former host had got the entry too.
    t.deepEqual(
      starvation.unexcused(customers.surprises('fee', /^(open|done|PAXAKOS_(UNKNOWN_ENTRY|UPGRADE) \w+)$/)),
      [],
    );
    t.is(site.all('starts').length, 4 * ids.length);

    for (const { port } of machines.slice(0, 2)) {
      const host = (await healthAt(port)).host?.pid as number;
      t.true(pm2.running().includes(host));
      pm2.kill([host]);
      await customers.untilMore('fee');
      await pm2.untilReady(2 * ids.length);
    }
    customers.end();
    for (const { port } of machines) await checkAccount(t, port, customers);
    t.log(
      [...new Set(customers.answers.values())]
        .map((answer) => `${customers.with('', RegExp(answer)).length} ${answer}`)
        .join(),
    );
  });
