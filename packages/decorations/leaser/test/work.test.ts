// Goal: held leases and waiting calls cost almost nothing. Method: count the entries in the log, and the steps of the leaser.
import { stepCounter } from '@paxakos/testing';
import test from 'ava';
import { LeaseTable } from '../src/index.ts';
import { startedCluster } from './lease-cluster.ts';
import { entryOf, release, take } from './lease-entries.ts';

const countSteps = stepCounter('/packages/decorations/');

test.serial('leaser: the work per entry does not grow with the number of leases that the node holds', async (t) => {
  const stepsWith = async (leases: number): Promise<number> => {
    const cluster = await startedCluster();
    const { leaser } = cluster.node('a');
    const taking = Array.from({ length: leases }, (_, at) => leaser.takeLease(`n${at}`, { durationMs: 3_600_000 }));
    const held = await cluster.clock.run(Promise.all(taking));
    const steps = await countSteps(async () => {
      for (let at = 0; at < 50; at += 1) {
        await cluster.append('a', { id: `note-${at}`, type: 'note', text: '' });
        await cluster.clock.pass(10);
      }
    });
    t.true(held.every(({ isHeld }) => isHeld));
    await cluster.stopAll();
    return steps;
  };
  const few = await stepsWith(10);
  const many = await stepsWith(1_000);
  t.true(many <= few * 1.1, `${few} steps with 10 leases, ${many} with 1,000`);
});

test.serial(
  'leaser: 10,000 leases and 3,000 waiters need no more entries or steps than a single lease per node',
  async (t) => {
    const costOf = async (leases: number, waiters: number): Promise<{ entries: number; steps: number }> => {
      const cluster = await startedCluster({ leasing: { durationMs: 10_000 } });
      const leaserAt = (at: number) => cluster.node(cluster.ids[at % 3] as string).leaser;
      const taking = Array.from({ length: leases }, (_, at) => leaserAt(at).takeLease(`n${at}`));
      const held = await cluster.clock.run(Promise.all(taking));
      const isStopped = (error: { readonly code: string }): boolean => error.code === 'PAXAKOS_STOPPED';
      const waiting = Array.from({ length: waiters }, (_, at) =>
        leaserAt(at)
          .takeLease(`n${at % 100}`)
          .catch(isStopped),
      );
      await cluster.clock.until(() => cluster.table('a').size === leases + waiters);
      const { round } = cluster.node('a');
      const steps = await countSteps(() => cluster.clock.pass(60_000));
      const entries = cluster.node('a').round - round;
      t.true(held.every(({ isHeld }) => isHeld));
      await cluster.stopAll();
      t.true((await Promise.all(waiting)).every((result) => result === true));
      return { entries, steps };
    };
    const few = await costOf(3, 3);
    const many = await costOf(10_000, 3_000);
    t.log(`${many.entries / 60} entries per second`);
    t.true(many.entries <= 60, `${many.entries} entries in a minute`);
    t.true(many.steps <= few.steps * 1.1, `${few.steps} steps with 6 claims, ${many.steps} with 13,000`);
  },
);

test.serial('LeaseTable: the work per entry does not grow with the number of claims in the table', async (t) => {
  const stepsWith = async (claims: number): Promise<number> => {
    const table = new LeaseTable();
    for (let at = 0; at < claims; at += 1)
      table.apply(
        take([
          { claim: `c${at}`, names: [`n${at}`] },
          { claim: `w${at}` },
          { claim: `s${at}`, names: ['y'], limit: claims },
        ]),
      );
    return countSteps(async () => {
      for (let at = 0; at < 100; at += 1) {
        table.apply(
          take([{ claim: `one ${at}`, names: ['z'] }, { claim: `two ${at}` }, { claim: `three ${at}`, names: ['y'] }]),
        );
        table.apply(entryOf({ type: 'lease/extend', session: 's' }));
        table.apply(release(`one ${at}`, `w${at}`, `s${at}`));
      }
    });
  };
  const few = await stepsWith(100);
  const many = await stepsWith(10_000);
  t.true(many <= few * 1.01, `${few} steps with 300 claims, ${many} with 30,000`);
});
