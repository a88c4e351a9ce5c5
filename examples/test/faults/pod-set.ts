import { type ChildProcess, execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { type Container, command } from './deploy-files.ts';

/** The content of both secrets. */
export const secret: string = 'secret'.repeat(8);

const program = join(dirname(createRequire(import.meta.url).resolve('@paxakos/cli/package.json')), 'bin/paxakos.js');
const shell = (line: string): unknown => execFileSync('sh', ['-ec', line]);

interface Pod {
  readonly child: ChildProcess;
  readonly closed: Promise<unknown[]>;
  /** The last part of the pod's IP address, which also names its network link. */
  readonly host: number;
}

/**
 * Runs the image's command as a StatefulSet does: as PID 1, with a fixed host name and volume, and with a new IP address at each start. The
 * calling process must be root in network and mount namespaces of its own, because this class adds a bridge and replaces `/etc/hosts`.
 */
export class PodSet {
  readonly #folder: string;
  readonly #containers: readonly Container[];
  readonly #pods = new Map<string, Pod>();
  readonly #names = new Map<string, string>();
  #host = 1;
  /** Everything that the pods have written to stderr. */
  errors = '';

  constructor(folder: string, containers: readonly Container[]) {
    this.#folder = folder;
    this.#containers = containers;
    symlinkSync(program, join(folder, 'paxakos'));
    this.#writeNames();
    shell(`mount --bind '${join(folder, 'hosts')}' /etc/hosts`);
    shell('ip link set lo up; ip link add pods type bridge; ip address add 10.77.0.1/24 dev pods; ip link set pods up');
  }

  addressOf(name: string): string {
    return `10.77.0.${this.#pod(name).host}`;
  }

  /** Starts a pod. Its name keeps the former address until `publish` is called. */
  async start(name: string): Promise<void> {
    const host = ++this.#host;
    const network = `ip link set lo up; ip address add 10.77.0.${host}/24 dev eth0; ip link set eth0 up`;
    const script = `echo; read _; hostname ${name}; ${network}; exec "$@"`;
    const namespaces = ['--net', '--uts', '--pid', '--fork', '--mount-proc'];
    const child = spawn('unshare', [...namespaces, 'sh', '-ec', script, 'sh', ...command], {
      env: this.#environmentOf(name),
    });
    createInterface(child.stderr).on('line', (line) => {
      // `unshare` prints an error of its own if its child is killed. The rollout causes warnings.
      if (!/^(unshare: sigprocmask|paxakos warn )/.test(line)) this.errors += `${line}\n`;
    });
    this.#pods.set(name, { child, closed: once(child, 'close'), host });
    // The first line of the shell shows that the namespaces exist.
    await once(child.stdout, 'data');
    shell(`ip link add pod${host} type veth peer name eth0 netns ${child.pid}; ip link set pod${host} master pods up`);
    child.stdin.end('\n');
  }

  /** Runs a command in the network and the environment of a pod. Resolves to its output, and rejects if it fails. */
  async exec(name: string, args: readonly string[]): Promise<string> {
    const network = `--net=/proc/${this.#pod(name).child.pid}/ns/net`;
    return (await promisify(execFile)('nsenter', [network, ...args], { env: this.#environmentOf(name) })).stdout;
  }

  /** Returns the variables of the files. Each path in them must be mounted, and moves into the folder of the pod. */
  #environmentOf(name: string): NodeJS.ProcessEnv {
    const { env, secrets, volume } = this.#containerOf(name);
    const root = join(this.#folder, name);
    for (const path of secrets) {
      mkdirSync(dirname(root + path), { recursive: true });
      if (!existsSync(root + path)) writeFileSync(root + path, secret);
    }
    const moved = (path: string): string => {
      if (![volume, ...secrets].includes(path)) throw new Error(`nothing is mounted at ${path}`);
      return root + path;
    };
    const variables = Object.entries(env).map(
      ([key, value]) => [key, value.replace(/(?<=^|=)\/[^&]*/g, moved)] as const,
    );
    return {
      ...Object.fromEntries(variables),
      PATH: [this.#folder, dirname(process.execPath), process.env.PATH].join(':'),
    };
  }

  #containerOf(name: string): Container {
    return this.#containers.find(({ hostName }) => hostName === name) as Container;
  }

  /** Points the name of a pod to its current address. */
  publish(name: string): void {
    this.#names.set(name, this.addressOf(name));
    this.#writeNames();
  }

  /** Cuts a pod off, so that its peers do not even see its connections end. */
  unplug(name: string): void {
    shell(`ip link set pod${this.#pod(name).host} down`);
  }

  /** Sends a signal to PID 1 of a pod. Resolves to the exit code. */
  async end(name: string, signal: NodeJS.Signals): Promise<unknown> {
    const { child, closed } = this.#pod(name);
    process.kill(Number(readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8')), signal);
    return (await closed)[0];
  }

  #pod(name: string): Pod {
    return this.#pods.get(name) as Pod;
  }

  #writeNames(): void {
    const lines = [...this.#names].map(([name, address]) => `${address} ${this.#containerOf(name).dnsName}\n`);
    writeFileSync(join(this.#folder, 'hosts'), lines.join(''));
  }
}
