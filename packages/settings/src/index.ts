export { cleanSetting, escapeText, hasInvisible, showText } from '@paxakos/core/contracts';
export { splitAddress } from '@paxakos/core/internal';
export {
  type AddressRules,
  type BusAddress,
  type PeerAddress,
  type PeerAddressRules,
  readPeerAddress,
  readServerAddress,
  readSwitch,
  type ServerAddress,
} from './bus-address.ts';
export { type Host, readHost, serverNameOf } from './host.ts';
export { cleanSecret } from './login.ts';
