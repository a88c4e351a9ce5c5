export { realTimers } from '@paxakos/core/plugin-kit';
