/**
 * The parts of the simulator that also load in a browser: virtual time, the network, the observers and the checkers. Semantic versioning
 * does not cover them, so any release may change them.
 */

export { checkersFor } from './checkers/checkers-for.ts';
export { isLinearizable } from './checkers/linearizability-checker.ts';
export { Life } from './engine/life.ts';
export { Scheduler } from './engine/scheduler.ts';
export { SeededRandom } from './engine/seeded-random.ts';
export { SimulatedNetwork } from './engine/simulated-network.ts';
export { eventTypes } from './observe/event-types.ts';
export { InferredLog } from './observe/inferred-log.ts';
export type { Checker, Observation } from './observe/observation.ts';
export { observedCommunicator } from './observe/observed-communicator.ts';
export { observedFactory } from './observe/observed-factory.ts';
export { ObservedStorage } from './observe/observed-storage.ts';
export { Transcript } from './observe/transcript.ts';
export { WireTap } from './observe/wire-tap.ts';
