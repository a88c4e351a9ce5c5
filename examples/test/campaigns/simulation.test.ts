import { campaign } from '@paxakos/simulator';
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import { simulation } from './seats.ts';

test('seat bookings stay correct under all faults', async (t) => {
  const { failures } = await campaign({ ...simulation, seeds: seedCount(5, 1) });
  t.deepEqual(failures, []);
});
