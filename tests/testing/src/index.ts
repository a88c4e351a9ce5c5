export { ApplicationFolder } from './application-folder.ts';
export { cases, casesOf, coverageFloor, isVerifying, seedCount, variantCases } from './cases.ts';
export {
  type AmountEntry,
  addAmount,
  ClusterWithClients,
  type MemberPlacement,
  type Placement,
  Sum,
} from './cluster-with-clients.ts';
export { collect } from './collect.ts';
export { dataFolder, type TestEnd } from './data-folder.ts';
export { DecoratedCluster, type DecoratedClusterOptions, type DecoratedNode } from './decorated-cluster.ts';
export { execute } from './execute.ts';
export { type FileSystemCall, failingFiles } from './failing-files.ts';
export { fakeBlocks } from './fake-blocks.ts';
export { flushMicrotasks } from './flush-microtasks.ts';
export { freshId } from './fresh-id.ts';
export { hidePart } from './hide-part.ts';
export { inTime, livenessMs, until, withoutSlowness, withoutWaits } from './liveness.ts';
export { noteEvents } from './note-events.ts';
export { assertSoon, type OpenTransport, openTransport, reach } from './open-transport.ts';
export { printed } from './printed.ts';
export { type NodeLife, RunningCluster, type RunningClusterOptions } from './running-cluster.ts';
export { seeded } from './seeded.ts';
export { skipUnless } from './skip-unless.ts';
export { canMount, resizeDisk, smallDisk } from './small-disk.ts';
export { bytesOf } from './snapshot-bytes.ts';
export { type Failure, failureOf, Starvation } from './starvation.ts';
export { stepCounter } from './step-counter.ts';
export { type FiringTimer, SteppedTime } from './stepped-time.ts';
export { type NodeClock, TestClock } from './test-clock.ts';
export { TestDisk } from './test-disk.ts';
export {
  add,
  type FrozenTestState,
  set,
  setMembers,
  type TestEntry,
  TestState,
  testStates,
} from './test-state.ts';
