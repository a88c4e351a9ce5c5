// Bugs that let a stranger, or another cluster, onto a bus.
import { mutantsOf } from './mutants-of.mjs';

const tcp = 'packages/transport-tcp/src';
const protection = ['transport-tcp', 'protection'];
const entrances = ['paxakos', 'faults/open-bus'];
const openCheck = 'if (self.isSealed !== true) await this.checkProtection(self);';

export const busMutants = [
  ...mutantsOf(`${tcp}/tcp-transport.ts`, [['H127 TCP listens for strangers', openCheck, '']], protection),
  ...mutantsOf(
    `${tcp}/tcp-greeting.ts`,
    [['H127 each key is optional', 'isKeyOptional && key !== noKey', 'key !== noKey']],
    protection,
  ),
  ...mutantsOf(
    'packages/transport-zmq/src/zmq-transport.ts',
    [['H127 ZeroMQ listens for strangers', openCheck, '', 'H127']],
    ['transport-zmq', 'faults/causes'],
  ),
  ...mutantsOf(
    'packages/settings/src/bus-access.ts',
    [['H127 a broker without a login is used', 'found.every(', 'found.every(() => true, ']],
    entrances,
  ),
  ...mutantsOf(
    'packages/authenticated/src/sealed-transport.ts',
    [['H127 unsealed frames are always accepted', 'undefined && this.#parts.insecure &&', 'undefined &&']],
    ['authenticated', 'insecure'],
  ),
  ...mutantsOf(
    'packages/core/src/node/start-core.ts',
    [['H127 a refused start stores an identity', 'options.transport?.checkProtection?.(core.protocol.view.self)', '0']],
    entrances,
  ),
  ...mutantsOf(
    'packages/paxakos/src/replica/hosting/try-ports.ts',
    [['H127 a standby with an open bus starts', 'await checkProtection(member);', '']],
    entrances,
  ),
  ...mutantsOf(
    'packages/transport-redis/src/address.ts',
    [['H128 the number of a database is ignored', 'Number(path) !== 0', 'false', 'H128']],
    ['transport-redis', 'options'],
  ),
];
