import { schedules } from '@paxakos/schedules';

/** The wall clock of each member in the present run. It is right, unless a workload replaces it. */
export const wallClocks: { msOf: (id: string) => number } = { msOf: () => 0 };

export const simulatedSchedules: ReturnType<typeof schedules> = {
  ...schedules(),
  install: (host) => schedules({ wallClock: () => wallClocks.msOf(host.node.id) }).install(host),
};
