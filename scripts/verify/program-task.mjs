import { readFileSync } from 'node:fs';
import { environment, root } from '../bootstrap.mjs';
import { runLogged } from '../foreground.mjs';
import { tail } from '../totals.mjs';

/** @import { Task } from './verification.mjs' */

/** @type {(name: string, inputs: Task['inputs'], args: string[]) => Task} */
export const programTask = (name, inputs, args) => ({
  name,
  lane: name,
  inputs,
  async run(log) {
    const env = { ...environment(), NODE_EXTRA_CA_CERTS: undefined };
    const code = await runLogged(process.execPath, args, { cwd: root, env, log });
    return { passed: code === 0 ? 1 : 0, skips: [], problems: code === 0 ? [] : [tail(readFileSync(log, 'utf8'), 40)] };
  },
});
