// Bugs in the checks of received messages. With such a bug, a single wrong message can break its receiver, or a node does not notice
// that it is behind.
import { mutantsOf } from './mutants-of.mjs';

export const claimMutants = [
  ...mutantsOf('packages/core/src/protocol/message-filter.ts', [
    [
      'H77 a node accepts any counter, however large',
      'return greatest + Math.min(counterStepMax, Math.floor(left / counterStepShare));',
      'return greatest + left;',
    ],
    [
      'H79 a node accepts messages from another process with its own id',
      "return this.#refuse(sender, 'another process runs under the id of this node: give each process its own id');",
      'return true;',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/follow/acceptor-handler.ts', [
    [
      'H87 a voter accepts more than its disk can take',
      'else if (!writes.isFull && this.#mayAccept',
      'else if (this.#mayAccept',
    ],
    [
      'H91 a voter that is behind does not fetch entries after a bid beyond its window',
      'if (from > this.#shared.window.reach) this.#fetcher.noteMissing(sender, from - 1);',
      '',
    ],
    [
      'H78 a node learns an entry of a round that is far ahead',
      'if (round > Math.max(window.reach, learner.committed + 1)) {',
      'if (round < 0) {',
    ],
    [
      'H80 a node stops if a peer contradicts its log',
      'if (contradiction !== undefined)',
      'if (contradiction?.round === 0)',
    ],
  ]),
  ...mutantsOf('packages/core/src/protocol/state/peers.ts', [
    ['H81 strangers are never forgotten', 'if (this.#peers.size > peersMax) this.#forgetStranger();', ''],
    ['H81 a node forgets members instead of strangers', 'if (this.#isMember(id)) continue;', ''],
  ]),
  ...mutantsOf('packages/core/src/protocol/follow/fetcher.ts', [
    [
      'H79 the only voter of a cluster learns from a stranger',
      'epochs.length > 0 && epochs.every(',
      'epochs.length === 0 && epochs.every(',
    ],
    [
      'H78 a node requests entries up to a round that is far ahead',
      'if (round <= this.#shared.window.reach) this.#wanted',
      'this.#wanted',
    ],
    [
      'H81 a node asks a stranger for the log although members answer',
      'if (!decidesAlone && !this.isAlone) {',
      'if (false as boolean) {',
    ],
  ]),
];
