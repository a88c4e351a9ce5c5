// Goal: the rolling restart of the guide costs a client nothing. Method: one shell runs the text of the guide, while a client writes under a lock.
import { Starvation } from '@paxakos/testing';
import test from 'ava';
import { ClientLoad, notRising } from './client-load.ts';
import { GuideShell } from './guide-shell.ts';

test.serial(
  'drill: all nodes restart in turn, gated by /readyz and --can-stop, and no call of the client fails',
  async (t) => {
    const starvation = new Starvation(t);
    const shell = await GuideShell.startReplicas(t);
    const load = await ClientLoad.start(t, shell);
    const pids = async (): Promise<string[]> => (await shell.run('echo $a $b $c')).trim().split(' ');
    const before = await pids();
    await shell.follow('upgrades', 'Restart the nodes in turn');
    t.is(new Set([...before, ...(await pids())]).size, 6);
    t.deepEqual(await load.lostWrites(), []);
    t.deepEqual(notRising(load.writes), []);
    t.deepEqual(starvation.unexcused(load.errors), []);
  },
);
