export { type Leadership, type LeadershipOptions, leadership } from './leadership-transfer.ts';
export { TransferError } from './transfer-error.ts';
