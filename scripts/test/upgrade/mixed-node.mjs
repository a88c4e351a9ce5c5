// One member or client of a mixed cluster, in a separate process.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

/** `release` is `{ name, folder, env? }`, and the node runs the packages in `folder`. */
export class MixedNode {
  #listeners;
  #child;
  #exited;
  appends = 0;
  counts = 0;
  hasStarted = false;
  hasInstalled = false;
  look = { committed: 0, round: 0, status: 'starting', votes: false };
  state;

  constructor(id, release, args, listeners) {
    this.id = id;
    this.release = release;
    this.#listeners = listeners;
    const { folder, env } = release;
    const options = { cwd: folder, env: { ...process.env, ...env }, execArgv: [] };
    this.#child = fork(join(folder, 'upgrade-node.mjs'), args, options);
    this.#exited = once(this.#child, 'exit');
    this.#child.on('message', (message) => this.#receive(message));
  }

  #receive(message) {
    const { onStarted, onAppended, onCounted, onTicked } = this.#listeners;
    if (message.type === 'started') {
      this.hasStarted = true;
      onStarted();
    }
    if (message.type === 'installed') this.hasInstalled = true;
    if (message.type === 'ticked') onTicked(message.at);
    if (message.type === 'look') this.look = message;
    if (message.type === 'state') this.state = message.state;
    if (message.type === 'counted') {
      this.counts += 1;
      onCounted(message.count);
    }
    if (message.type === 'appended') {
      this.appends += 1;
      onAppended(message.id);
    }
    if (message.type === 'problem') this.#handleProblem(message);
  }

  #handleProblem({ problem, code, reason }) {
    this.#listeners.onProblem([this.name, problem, code, reason].filter(Boolean).join(': '));
  }

  get name() {
    return `node ${this.id}, which runs ${this.release.name}`;
  }

  tell(message) {
    if (this.#child.connected && !this.#child.killed) this.#child.send(message);
  }

  /** Stops the node cleanly, or kills its process if `isCrash` is true. */
  async end(isCrash) {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    if (isCrash) this.#child.kill('SIGKILL');
    else this.tell({ type: 'stop' });
    await this.#exited;
  }
}
