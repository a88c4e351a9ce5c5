// A process of `limits.test.ts`. It answers each message with the result of one of `steps`.
import { setTimeout as sleep } from 'node:timers/promises';
import { connect, startNode, startReplica } from '../../src/index.ts';
import { type LoadName, loads } from './loads.ts';
import { beside, type Resident, settle } from './resident.ts';
import { type Caller, member } from './shelf.ts';

const features = { locks: true, elections: true, presence: true };
const entrances = {
  connect: (options: object) => connect({ ...options, member } as never),
  startNode: (options: object) => startNode({ ...options, ...features, member } as never),
  startReplica: (options: object) =>
    startReplica({ ...options, member: new URL('./shelf.js', import.meta.url) } as never),
};

let caller: Caller;
let resident: Resident;
let endWork: () => Promise<void>;

const steps = {
  async start(entrance: keyof typeof entrances, options: object) {
    caller = (await entrances[entrance]({ ...options, schedules: true, logger: false })) as unknown as Caller;
  },
  async settle(name: string) {
    resident = await settle(caller, name);
  },
  async work() {
    let end: (value: undefined) => void;
    const working = beside(
      resident,
      new Promise<void>((resolve) => {
        end = resolve;
      }),
      () => sleep(100),
    );
    working.catch(() => {});
    endWork = () => {
      end(undefined);
      return working;
    };
  },
  load: (name: LoadName) => loads[name].run(caller, new AbortController().signal),
  async check() {
    await endWork?.();
    await resident.check();
  },
  peakMebibytes: async () => Math.round(process.resourceUsage().maxRSS / 1_024),
};

export type Steps = typeof steps;

process.on('disconnect', () => process.exit());
process.on('message', ([name, ...args]: [keyof Steps, ...unknown[]]) => {
  (Reflect.apply(steps[name], steps, args) as Promise<unknown>).then(
    (value) => process.send?.({ value }),
    (error: Error & { code?: string }) => process.send?.({ error: { message: error.stack, code: error.code } }),
  );
});
