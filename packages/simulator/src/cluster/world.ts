import { DuplicateProcesses } from '../faults/duplicate-processes.ts';
import { Clients } from './clients.ts';
import { Host } from './host.ts';
import { IncarnationTracker } from './incarnation-tracker.ts';
import { type EnvironmentParts, SimulatedEnvironment } from './simulated-environment.ts';

/** A cluster in its environment: the machines of its nodes, and its clients. */
export class World extends SimulatedEnvironment {
  readonly clients: Clients;
  readonly incarnations: IncarnationTracker = new IncarnationTracker(this);
  readonly duplicates: DuplicateProcesses = new DuplicateProcesses(this);
  readonly #hosts: Host[];
  /** True if another cluster is being founded, or uses the same bus. */
  hasForeignCluster = false;
  readonly #parts: EnvironmentParts;

  constructor(parts: EnvironmentParts) {
    super(parts);
    this.#parts = parts;
    const { founders, spares } = parts.plan;
    this.#hosts = [...founders, ...spares].map((id) => new Host(this, id));
    this.clients = new Clients(this);
  }

  /** The machine of each node. */
  get hosts(): readonly Host[] {
    return this.#hosts;
  }

  /** The machines of the current members. */
  get memberHosts(): readonly Host[] {
    const { hosts, log, plan } = this;
    const ids = log.model?.members.map(({ id }) => id) ?? plan.founders;
    return hosts.filter(({ id }) => ids.includes(id));
  }

  /** A node that believes that it leads. */
  get leader(): Host | undefined {
    return this.hosts.find(({ node }) => node?.status === 'leading');
  }

  /** Moves a node to a different machine. */
  replace(host: Host, by: Host): void {
    this.#hosts[this.#hosts.indexOf(host)] = by;
  }

  host(id: string): Host {
    return this.hosts.find((host) => host.id === id) as Host;
  }

  /** Creates another cluster whose nodes have the same ids. It has no faults, and uses the same clock as this one. */
  createOther(name: string, changes: Partial<EnvironmentParts> = {}): World {
    const { plan } = this;
    const calm = { latencyMs: 1, jitterMs: 1, loss: 0, duplication: 0 };
    const seed = this.random.fork(name).below(2 ** 32);
    const version = changes.backup && this.factory.versionOf?.(changes.backup.state);
    // The application's hooks belong to this cluster, so they must not see the other cluster's nodes.
    const checked: EnvironmentParts['checked'] = {
      ...this.checked,
      application: version === undefined ? {} : { release: () => ({ version, state: this.factory }) },
      consistencies: ['linearizable'],
      requireUnpromptedLeader: false,
      operatorInstallsSnapshots: true,
    };
    const parts = { ...this.#parts, checked, ...changes, seed, outer: this, onLine: undefined };
    return new World({ ...parts, plan: { ...plan, spares: [], volatile: [], weather: calm, faults: [] } });
  }

  /** Ends all processes. They do not start again. */
  shutDown(): void {
    this.isOver = true;
    this.clients.stop();
    for (const host of [...this.hosts, ...this.duplicates.processes]) host.crash(false);
  }
}
