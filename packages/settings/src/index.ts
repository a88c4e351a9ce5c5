export { cleanSetting, escapeText, hasInvisible, showText } from '@paxakos/core/contracts';
export { isUrl, splitAddress } from '@paxakos/core/internal';
export {
  type AddressRules,
  type BusAddress,
  type PeerAddress,
  type PeerAddressRules,
  readPeerAddress,
  readServerAddress,
  readSwitch,
  type ServerAddress,
  unlistedNode,
} from './bus-address.ts';
export { type Host, hostText, isLoopback, readHost, serverNameOf } from './host.ts';
export { cleanSecret, strayQuotesRemedy } from './login.ts';
export { plusRemedy, showPath } from './show-path.ts';
