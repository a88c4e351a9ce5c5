// Bugs that let a wrong state win, or let `verify` block a majority.
import { mutantsOf } from './mutants-of.mjs';

const of = (source, ...changes) =>
  mutantsOf(`packages/${source}.ts`, changes, ['decorations/verify', 'majority', 'members']);

export const verifyMutants = [
  ...of(
    'decorations/verify/src/digest-votes',
    ['H61 a copy counts as a second opinion', ' && !vote.isCopy', ''],
    ['H61 a copy confirms its source', "if (this.isProven(round)) return 'equal';", "if (count > 0) return 'equal';"],
  ),
  ...of('decorations/verify/src/verify', [
    'H61 a member that restarts never learns of a difference',
    'verifier.recheck();',
    '',
  ]),
  ...of(
    'decorations/verify/src/verifier',
    ['H61 a state that a voter contradicts is served', ' || votes.opponents(first.round).length > 0', ''],
    ['H61 a silent voter blocks a snapshot', 'return !isAlone || (', 'return false && ('],
    ['H61 a state spreads within a minority', ' && this.#peerConnectedAt >= first.at', ''],
    ['H61 a copy never counts', 'this.#origin.isCopy = false;', ''],
  ),
  ...of('core/src/node/start-core', [
    'H61 a restart turns a copy into an original',
    'core.snapshots.noteOrigin(restored.image);',
    '',
  ]),
];
