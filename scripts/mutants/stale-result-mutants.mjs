// Bugs with which a command reports success for a result that is old, incomplete or changed.
import { mutantsOf } from './mutants-of.mjs';

const cli = 'packages/cli/src';
const admin = 'packages/admin/src';
const reads = ['cli', 'faults/stopped-reads'];
const imports = ['admin', 'faults/data'];

export const staleResultMutants = [
  ...mutantsOf(
    `${cli}/stopped/stopped-member.ts`,
    [['H1 a stopped member of several is read without --stale', 'if (!acceptsStale) {', 'if (false) {', '--stale']],
    reads,
  ),
  ...mutantsOf(
    `${cli}/stopped/unreadable-entry.ts`,
    [
      [
        'H109 a command skips the map entries of another codec',
        'payload.bytes instanceof Uint8Array',
        'true',
        'JSON codec',
      ],
    ],
    reads,
  ),
  ...mutantsOf(
    `${cli}/cluster/directory-socket.ts`,
    [
      [
        'H107 a closed socket passes for a dead one',
        'isDenied && (await mayBeHeld(directory))',
        'false',
        'write-protected',
      ],
    ],
    reads,
  ),
  ...mutantsOf(
    `${admin}/routes/line-expiry.ts`,
    [
      [
        'H24 an import revives an expired key',
        'Math.min(ttlMs ?? longMsMax, deadline - Date.now())',
        'ttlMs ?? deadline - Date.now()',
        'earlier of its date',
      ],
    ],
    imports,
  ),
];
