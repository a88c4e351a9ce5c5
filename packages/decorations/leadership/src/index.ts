export { type Leadership, type LeadershipOptions, leadership } from './leadership.ts';
export { TransferError } from './transfer-error.ts';
