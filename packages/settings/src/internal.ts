/** Code that the packages of paxakos share. It can change in any release. */

export { isUrl } from '@paxakos/core/internal';
export { BrokerTopics } from './broker-topics.ts';
export { unlistedNode } from './bus-address.ts';
export { hostText, isLoopback } from './host.ts';
export { jsonLossIn } from './json-losses.ts';
export { strayQuotesRemedy } from './login.ts';
export { memberChecksumOf, replicaIdPattern } from './replica-id.ts';
export { shellCommand, shellWord } from './shell-word.ts';
export { plusRemedy, showPath } from './show-path.ts';
