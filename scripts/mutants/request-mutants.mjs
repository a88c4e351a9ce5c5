// Bugs that break a guarantee of the request engine, which delegation and clients share.
import { mutantsOf } from './mutants-of.mjs';

/** Returns the mutants of a source file, which its own test file must find. */
const of = (source, ...changes) => mutantsOf(`packages/requests/src/${source}.ts`, changes, ['requests', source]);

export const requestMutants = [
  ...of(
    'request-table',
    ['H54 a receiver carries out each copy of a request', "if (state.type !== 'missing') return state;", ''],
    [
      'H52 a receiver carries out a request that it has forgotten',
      'if (id >= this.#forgottenBelow) this.#forgottenBelow = id + 1;',
      '',
    ],
    [
      'H52 a receiver carries out a request below the floor',
      'this.#forgottenBelow = Math.max(this.#forgottenBelow, floor);',
      '',
    ],
    ['H58 a receiver keeps answers for ever', 'at + this.#rememberMs <= now', 'false'],
    ['H58 a receiver keeps an answer that the floor has passed', 'if (id < this.#floor) this', 'if (id < 0) this'],
  ),
  ...of(
    'outbox',
    ['H53 the floor passes a request whose answer the sender needs', '!== false) break;', '=== false) break;'],
    ['H55 a sender that was suspended does not notice it', 'this.#parts.clock.now() - this.#pollAt', '0'],
  ),
];
