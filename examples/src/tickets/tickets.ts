import { type MapsOptions, startReplica } from 'paxakos';
import { z } from 'zod';

// These rules may change with any deployment.
const rules = { seats: 100, holdMs: 600_000 };

type Seat = { order: string; isSold: boolean };
type SendMail = (order: string, text: string) => Promise<void>;
const maps: MapsOptions<{ seats: Seat; counts: number }> = { seats: true, counts: true };

export async function startTickets(storage: string, sendMail: SendMail) {
  const replica = await startReplica({
    storage,
    maps,
    jobs: { expire: z.string(), mail: z.string() },
    stopOnSignals: true,
  });

  // The caller names its order, so it can repeat a call whose answer is lost.
  const hold = (seat: string, order: string) =>
    replica.maps.transaction(({ seats, counts }, { plan }) => {
      if (!/^[1-9]\d*$/.test(seat) || Number(seat) > rules.seats) return false;
      if (seats.get(seat) !== undefined) return seats.get(seat)?.order === order;
      seats.set(seat, { order, isSold: false });
      counts.set('taken', (counts.get('taken') ?? 0) + 1);
      plan('expire', seat, { at: new Date(Date.now() + rules.holdMs), data: order });
      return true;
    });

  const buy = (seat: string, order: string) =>
    replica.maps.transaction(({ seats }, { plan, cancel }) => {
      const held = seats.get(seat);
      if (held?.order !== order) return false;
      if (held.isSold) return true;
      seats.set(seat, { order, isSold: true });
      cancel('expire', seat);
      plan('mail', seat, { data: order });
      return true;
    });

  // A job can run twice, or just as the guest buys. So it checks that its hold is still there.
  const release = (seat: string, order: string) =>
    replica.maps.transaction(({ seats, counts }) => {
      const held = seats.get(seat);
      if (held?.order !== order || held.isSold) return;
      seats.delete(seat);
      counts.set('taken', (counts.get('taken') ?? 0) - 1);
    });

  const retry = { failed: 'retry' } as const;
  void replica.schedules.handle('expire', ({ key, data }) => release(key, data), retry);
  void replica.schedules.handle('mail', ({ key, data }) => sendMail(data, `seat ${key} is yours`), retry);

  return { replica, hold, buy, watchTaken: () => replica.maps.counts.watch('taken') };
}
