import { campaign } from '@paxakos/simulator';
import test from 'ava';
import { simulation } from './seats.ts';

test('seat bookings stay correct under all faults', async (t) => {
  const { failures } = await campaign({ ...simulation, seeds: 2 });
  t.deepEqual(failures, []);
});
