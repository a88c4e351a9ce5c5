export * from '@paxakos/stores';
