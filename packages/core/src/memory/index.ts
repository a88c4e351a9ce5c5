export type { LinkFaults } from './link-faults.ts';
export type { MemoryNetworkOptions } from './memory-hub.ts';
export { type MemoryLink, type MemoryNetwork, memoryNetwork } from './memory-network.ts';
export { type VolatileStorageOptions, volatileStorage } from './volatile-storage.ts';
