import { applyWith, defineMember, type LogEntry } from 'paxakos';

type Bid = LogEntry<'bid', { guest: string; cents: number; nowMs: number }, boolean>;
type Close = LogEntry<'close', { cents: number }, void>;

const auction = (best = { guest: '', cents: 0, isClosed: false }) => ({
  apply: applyWith<Bid | Close>({
    bid({ guest, cents, nowMs }, { plan }) {
      if (best.isClosed || cents <= best.cents) return false;
      best = { guest, cents, isClosed: false };
      // The same key moves the timer.
      plan('close', 'auction', { at: new Date(nowMs + 3_000), data: cents });
      return true;
    },
    close({ cents }, { plan }) {
      // A job can run twice, or just as a higher bid arrives.
      if (best.isClosed || cents !== best.cents) return;
      best = { ...best, isClosed: true };
      plan('mail', 'winner', { data: best.guest });
    },
  }),
  freeze: () => best,
});

export const member = defineMember({ state: { create: auction, thaw: auction } });
