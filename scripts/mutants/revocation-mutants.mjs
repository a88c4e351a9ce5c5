// Bugs in the calls that show locks, and that end them against the will of their holders.
import { mutantsOf } from './mutants-of.mjs';

const leaser = 'packages/decorations/leaser/src';
const coordination = 'packages/coordination/src';
const revocation = ['coordination', 'lock-revocation'];
const status = ['coordination', 'lock-status'];

export const revocationMutants = [
  ...mutantsOf(
    `${leaser}/table/lease-table.ts`,
    [
      ['H26 a revocation frees the lock at once', 'this.#store(revoked);', 'this.#remove([claim.claim]);'],
      [
        'H26 a revocation is hidden from a client of the first release',
        'this.#sessions.get(claim.session)?.claims.delete(claim.claim);',
        '',
      ],
      ['H26 a repeated revocation ends a later holder', ' && token <= tokenMax', ''],
      ['H41 an entry of version 1 changes what a revocation shows', 'version === revokeVersion && Number', 'Number'],
    ],
    ['decorations/leaser', 'revocation'],
  ),
  ...mutantsOf(
    `${leaser}/clearing/session-clearer.ts`,
    [['H90 a revocation never frees the lock of a process that renews others', 'expiring()', 'sessions()']],
    revocation,
  ),
  ...mutantsOf(
    `${leaser}/session/session-keeper.ts`,
    [['H26 a revocation does not abort the holder', 'this.cutShort(handle, leaseEnds.revoked);', '']],
    revocation,
  ),
  ...mutantsOf(
    `${leaser}/session/lease-handle.ts`,
    [['H90 holdMsMax causes no revocation', 'this.#session.cutShort(this, leaseEnds.overdue)', '{}']],
    revocation,
  ),
  ...mutantsOf(
    `${coordination}/locks/cluster-locks.ts`,
    [['H26 a revocation ignores its token', 'token === (options.token ?? token)', 'token > 0']],
    revocation,
  ),
  ...mutantsOf(
    `${coordination}/locks/lock-guard.ts`,
    [['P13 a revocation needs no right to the lock', "{ operation: 'lock', name },", '']],
    revocation,
  ),
  ...mutantsOf(
    `${leaser}/table/lease-format.ts`,
    [
      ['H41 an old member gets a revocation', "refusalOf(revokeVersion, 'revoking", "refusalOf(1, 'revoking"],
      ['H41 an old member gets the times of the revocation format', 'readByAll < revokeVersion', 'readByAll < 1'],
    ],
    status,
  ),
  ...mutantsOf(
    `${coordination}/locks/lock-status.ts`,
    [['H90 a watch misses a revocation', 'revoked.length, length', 'revoked && length']],
    revocation,
  ),
  ...mutantsOf(
    `${coordination}/locks/lock-page.ts`,
    [['H90 a list for a revocation keeps a lock that is free', 'else keys.delete(name);', '']],
    status,
  ),
];
