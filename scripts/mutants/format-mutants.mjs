// Bugs in the formats of core: checks of a decoder that are missing, and bytes in the wrong place.
import { mutantsOf } from './mutants-of.mjs';

const src = 'packages/core/src/formats';
const messages = ['core', 'communicator/message-codec'];
const binaryForm = ['core', 'node/binary-form'];
const binaryValues = ['coordination', 'binary-values'];

export const formatMutants = [
  ...mutantsOf(
    `${src}/proposals.ts`,
    [
      [
        'H63 a decoded run may be empty or too long',
        'storedAs(layout, passed, passed)',
        'storedAs(layout, passed, (value) => value)',
      ],
      [
        'H67 only each run of decoded proposals has a limit',
        'count += each.entries.length',
        'count = each.entries.length',
      ],
    ],
    messages,
  ),
  ...mutantsOf(
    'packages/core/src/bytes/layout.ts',
    [['H67 a decoded value is not checked', '    check(value);', '    void check;']],
    messages,
  ),
  ...mutantsOf(
    `${src}/members.ts`,
    [['H67 a decoded list may name a member twice', '.size < all.length', '.size < 0']],
    messages,
  ),
  ...mutantsOf(
    `${src}/snapshot.ts`,
    [['H67 a decoded snapshot may lack a committed entry', 'held.length < rounds.length', 'held.length < 0']],
    ['core', 'node/open-snapshot'],
  ),
  ...mutantsOf(
    `${src}/entry.ts`,
    [
      [
        'P11 a new ticket overwrites the encoded payload',
        'at = put(ticketBytes, bytes, at + 1);',
        'at = put(ticketBytes, bytes, at + 1) - 1;',
      ],
    ],
    ['core', 'communicator/entry-bytes'],
  ),
  ...mutantsOf(
    'packages/core/src/node/members/member-formats.ts',
    [
      ['H41 the next format is written beside an older member', 'this.#readByAll(name) >= version', 'true'],
      [
        'H41 a stored note makes a member too old',
        'declared = this.#exchange.versionsOf(id);',
        'declared = this.#declaredBy(id);',
      ],
    ],
    ['core', 'node/formats'],
  ),
  ...mutantsOf(
    `${src}/entry.ts`,
    [['H41 an entry with raw bytes has version 1', 'isBinary) return binaryVersion', 'isBinary) return 1']],
    binaryForm,
  ),
  ...mutantsOf(
    `${src}/frozen-state.ts`,
    [['H41 members compare the binary form', '? textFormOf(part) : part', '? part : part']],
    binaryForm,
  ),
  ...mutantsOf(
    'packages/core/src/bytes/binary-codec.ts',
    [
      [
        'H41 a custom codec gets the binary form',
        'copyOfBytes(textFormOf(bytes))',
        'copyOfBytes(bytes ?? textFormOf(bytes))',
      ],
    ],
    binaryForm,
  ),
  ...mutantsOf(
    'packages/coordination/src/maps/member/serve-keys.ts',
    [['H41 an older client gets raw bytes', 'wait?.readsBinary === true', 'wait !== undefined']],
    binaryValues,
  ),
];
