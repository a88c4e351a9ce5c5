import { ejectedOnPurpose } from '../checkers/invariants-checker.ts';
import type { Host } from '../cluster/host.ts';
import { Operator } from '../cluster/operator.ts';
import type { World } from '../cluster/world.ts';
import type { Life } from '../engine/life.ts';
import type { Weather } from '../engine/simulated-network.ts';
import type { Changes } from '../options/changes.ts';
import { ApplicationChanges } from './application-changes.ts';
import { DiskEffects } from './disk-effects.ts';
import { describeFault, type Fault } from './fault.ts';
import { connectForeignCluster } from './foreign-cluster.ts';
import { LastingFaults } from './lasting-faults.ts';
import { sendAsStranger } from './send-as-stranger.ts';
import { TemporaryOverrides } from './temporary-overrides.ts';

type Kind = Fault['kind'];

/** Faults that count towards coverage only if and when they have an effect. */
const countsLater: ReadonlySet<Kind> = new Set<Kind>([
  'add',
  'remove',
  'replace',
  'promote',
  'setAddress',
  'setConcurrency',
  'reinstall',
  'clone',
  'second',
  'secondSet',
  'rollBack',
  'foreign',
  'crash',
  'snapshot',
  'diskFull',
  'diskHung',
  'diskLimited',
  'diskSlow',
  'failSync',
  'failWrite',
]);

/** Carries out the planned faults of a world, and counts those that happen. */
export class Nemesis {
  readonly operator: Operator;
  readonly #world: World;
  readonly #applicationChanges: ApplicationChanges;
  readonly #diskEffects: DiskEffects;
  readonly #lastingFaults: LastingFaults;
  readonly #overrides = new TemporaryOverrides();
  readonly #fairWeather: Weather;
  /** True once the fault phase has ended. After that, no new fault begins, and timers scheduled to end a fault do nothing. */
  #isOver = false;

  constructor(world: World, changes: Partial<Changes>) {
    this.#world = world;
    this.#applicationChanges = new ApplicationChanges(world, changes);
    this.operator = new Operator(world);
    this.#diskEffects = new DiskEffects(world);
    const later = (delayMs: number, run: () => void): void => void this.#later(delayMs, run);
    this.#lastingFaults = new LastingFaults({ world, diskEffects: this.#diskEffects, later });
    this.#fairWeather = world.network.weather;
  }

  /** Schedules each fault at its planned time. */
  plan(faults: readonly Fault[]): void {
    for (const fault of faults) this.#world.scheduler.at(fault.at, () => this.#begin(fault));
  }

  stop(): void {
    this.#isOver = true;
    this.operator.stop();
  }

  #begin(fault: Fault): void {
    if (this.#isOver) return;
    const isDone = !this.#world.duplicates.needQuiet && this.#do(fault);
    this.#world.note(`${isDone ? '' : 'not now: '}${describeFault(fault)}`);
    if (isDone && !countsLater.has(fault.kind)) this.#count(fault.kind);
  }

  #count(kind: Kind): void {
    this.#world.count(`fault: ${kind}`);
  }

  #later(delayMs: number, run: () => void): true {
    this.#world.scheduler.after(delayMs, () => {
      if (!this.#isOver) run();
    });
    return true;
  }

  /** Overrides the setting `name` with `value` for `forMs`. Overrides of the same setting may overlap in any way. */
  #during<T>(forMs: number, name: string, value: T, apply: (value: T | undefined) => void): true {
    return this.#later(forMs, this.#overrides.add(name, value, apply));
  }

  /** Returns true if the fault happens now, or can still happen later. */
  #do(fault: Fault): boolean {
    const { network } = this.#world;
    switch (fault.kind) {
      case 'weather':
        return this.#during(fault.forMs, 'weather', fault.weather, (weather = this.#fairWeather) => {
          network.weather = weather;
        });
      case 'cut':
        for (const [from, to] of fault.ways) network.cut(from, to);
        this.#later(fault.forMs, () => {
          for (const [from, to] of fault.ways) network.mend(from, to);
        });
        return fault.ways.length > 0;
      case 'replay':
        return network.replay(fault.count) > 0;
      case 'deploy':
        return this.#deploy(fault);
      case 'foreign':
        return this.#isFounded && connectForeignCluster(this.#world, fault.forMs);
      case 'secondSet':
        return this.#beginSecondSet();
      case 'stranger':
        return this.#sendAsStranger(fault);
      case 'blackout':
        return this.#blackout(fault.downMs);
      case 'window':
        return this.#applicationChanges.setWindow(fault.concurrency);
      case 'snapshot':
        return this.#snapshot(this.#world.host(fault.from), this.#world.host(fault.to));
      case 'admit':
        this.operator.install(fault.node);
        return this.#applicationChanges.admit(fault.node);
      case 'dismiss':
        return this.#applicationChanges.dismiss(fault.node);
      case 'add':
      case 'remove':
      case 'replace':
      case 'promote':
      case 'setAddress':
      case 'setConcurrency':
      case 'reinstall':
        return this.operator.begin(fault);
      case 'linkLimited':
      case 'diskLimited':
      case 'refuseAll':
      case 'refuseType':
      case 'otherFormat':
      case 'downgrade':
      case 'upgrade':
        return this.#lastingFaults.begin(fault);
      default:
        return this.#doTo(this.#world.host(fault.node), fault);
    }
  }

  #doTo(host: Host, fault: Extract<Fault, { readonly node: string }>): boolean {
    switch (fault.kind) {
      case 'crash':
        return this.#crash(host, fault);
      case 'forget':
        if (!this.#world.incarnations.mayLose(host)) return false;
        host.forget();
        return this.#later(fault.downMs, () => host.start());
      case 'stop':
        if (host.processStatus !== 'up' || (host.isVolatile && !this.#world.incarnations.mayLose(host))) return false;
        host.stop(fault.downMs);
        return true;
      case 'eject':
        return this.#eject(host);
      case 'clone':
        return this.#isQuiet && this.#world.duplicates.begin(host, 'clone');
      case 'second':
        return this.#world.duplicates.begin(host, 'second');
      case 'rollBack':
        return this.#world.duplicates.rollBack(host, fault.backMs);
      case 'pause':
      case 'clockRate':
      case 'clockJump':
      case 'slowState':
        return host.life?.isAlive === true && this.#doToLife(host, host.life, fault);
      case 'dissent':
        if (host.processStatus !== 'up') return false;
        return this.#during(fault.forMs, `dissent of ${host.id}`, fault.share, (share = 0) => {
          host.voter.dissent = share;
        });
      default:
        return !host.isVolatile && host.hasStarted && this.#doToDisk(host, fault);
    }
  }

  #doToLife(
    host: Host,
    life: Life,
    fault: Extract<Fault, { readonly kind: 'pause' | 'clockRate' | 'clockJump' | 'slowState' }>,
  ): boolean {
    switch (fault.kind) {
      case 'pause':
        return this.#during(fault.forMs, `pause of ${host.id} ${life.ordinal}`, true, (isPaused = false) =>
          isPaused ? life.pause() : life.resume(),
        );
      case 'clockRate':
        host.rate = fault.rate;
        life.setRate(fault.rate);
        return true;
      case 'clockJump':
        life.jump(fault.aheadMs);
        return true;
      case 'slowState':
        life.isDisturbed = true;
        return this.#during(fault.forMs, `state of ${host.id} ${life.ordinal}`, fault.entryMs, (entryMs = 0) => {
          life.entryMs = entryMs;
        });
    }
  }

  /**
   * Ejects a node's state. Returns false instead if the state would be lost forever, because no peer has a state from which the log can
   * continue. Unless an operator installs snapshots, that peer must be a member: a node that has always been the only member knows of
   * nobody to ask for a snapshot.
   */
  #eject(host: Host): boolean {
    const { checked, hosts, log, plan } = this.#world;
    const keepers = checked.operatorInstallsSnapshots ? hosts : hosts.filter(({ id }) => log.model?.isMember(id));
    const hasState = host.processStatus === 'up' && host.node?.status !== 'disoriented';
    if (host.node === undefined || !hasState) return false;
    // A node with a disk can restore its own state. A node without one needs a peer's state, which must be recent enough that the entries
    // after it are still retained.
    const from = host.isVolatile ? host.node.round - plan.retain.entries : 0;
    const keeps = ({ node }: Host): boolean =>
      node !== undefined && node.status !== 'disoriented' && node.round >= from;
    if (!keepers.some((other) => other !== host && keeps(other))) return false;
    void host.node.eject(ejectedOnPurpose);
    return true;
  }

  #doToDisk(host: Host, fault: Fault): boolean {
    const { disk } = host;
    switch (fault.kind) {
      case 'diskFull':
        return this.#duringOn(host, fault, true, (isFull = false) => {
          disk.faults.isFull = isFull;
        });
      case 'diskHung':
        return this.#duringOn(host, fault, true, (isHung = false) => {
          disk.faults.isHung = isHung;
          if (!isHung) disk.unhang();
        });
      case 'diskSlow':
        return this.#duringOn(host, fault, fault.slowness, (slowness = 1) => {
          disk.faults.slowness = slowness;
        });
      case 'failSync':
      case 'failWrite':
        disk.faults.fails = fault.kind === 'failSync' ? 'sync' : 'write';
        this.#diskEffects.await(host, fault.kind);
        return true;
      case 'flip':
        if (!this.#world.incarnations.mayLose(host) || !disk.flip()) return false;
        host.isMemoryAtRisk = true;
        return true;
      default:
        return false;
    }
  }

  /** Applies a disk fault for some time. */
  #duringOn<T>(
    host: Host,
    { forMs, kind }: Extract<Fault, { readonly kind: 'diskFull' | 'diskHung' | 'diskSlow' }>,
    value: T,
    apply: (value: T | undefined) => void,
  ): true {
    this.#diskEffects.await(host, kind);
    return this.#during(forMs, `${kind} of ${host.id}`, value, (now) => {
      if (now === undefined) this.#diskEffects.forget(host, kind);
      apply(now);
    });
  }

  #deploy({ everyMs, members }: Extract<Fault, { readonly kind: 'deploy' }>): boolean {
    const { hosts, incarnations } = this.#world;
    if (!this.#isFounded) return false;
    this.#world.members = members;
    this.#world.observe({ type: 'intruded' });
    hosts.forEach((host, index) => {
      this.#later(index * everyMs, () => {
        if (!host.isVolatile || incarnations.mayLose(host)) host.stop(50);
      });
    });
    return true;
  }

  #beginSecondSet(): true {
    const { duplicates } = this.#world;
    if (duplicates.needQuiet || !this.#isQuiet || !duplicates.beginSet())
      return this.#later(100, () => this.#beginSecondSet());
    this.#world.note('the second set of nodes starts');
    this.#count('secondSet');
    return true;
  }

  /** True if no temporary fault is in progress, and all members are running and can reach each other. */
  get #isQuiet(): boolean {
    const { hosts, log, network } = this.#world;
    const members = hosts.filter(({ id }) => log.model?.isMember(id) === true);
    return (
      this.#overrides.isEmpty && network.isReliable && members.every(({ processStatus }) => processStatus === 'up')
    );
  }

  get #isFounded(): boolean {
    return this.#world.log.founding !== undefined;
  }

  #sendAsStranger({ claims, forMs, id }: Extract<Fault, { readonly kind: 'stranger' }>): boolean {
    const world = this.#world;
    const own = world.hosts.find(({ node }) => node?.clusterId !== undefined)?.node?.clusterId;
    if (own === undefined) return false;
    const cluster = { cluster: own, another: '5'.repeat(32), none: undefined }[claims];
    world.observe({ type: 'intruded' });
    sendAsStranger(world, { id, cluster }, forMs);
    return true;
  }

  #mayCrash(host: Host): boolean {
    return host.processStatus !== 'down' && (!host.isVolatile || this.#world.incarnations.mayLose(host));
  }

  #crash(host: Host, fault: Extract<Fault, { readonly kind: 'crash' }>): boolean {
    const crash = (): boolean => {
      host.disk.faults.onChange = () => {};
      if (!this.#mayCrash(host)) return false;
      this.#world.note(`${host.id} crashes`);
      host.crash(fault.isPowerCut);
      this.#count('crash');
      return this.#later(fault.downMs, () => host.start());
    };
    if (!this.#mayCrash(host)) return false;
    let left = fault.afterChanges;
    if (left === 0 || host.isVolatile) return crash();
    host.disk.faults.onChange = () => {
      left -= 1;
      if (left === 0 && crash()) this.#world.count('a crash within a change to the disk');
    };
    return true;
  }

  #blackout(downMs: number): boolean {
    const hosts = this.#world.hosts.filter((host) => {
      if (!this.#mayCrash(host)) return false;
      host.crash(true);
      return this.#later(downMs, () => host.start());
    });
    return hosts.length > 0;
  }

  #snapshot(from: Host, to: Host): boolean {
    if (from.node === undefined || to.node === undefined) return false;
    void this.#transfer(from, to).then((isInstalled) => {
      if (isInstalled) this.#count('snapshot');
    });
    return true;
  }

  /** Installs a snapshot of one node on another node. Resolves to true if that succeeds. */
  async #transfer(from: Host, to: Host): Promise<boolean> {
    try {
      const snapshot = await from.node?.takeSnapshot({ consistency: 'stale' });
      const { node } = to;
      if (snapshot === undefined || node === undefined || from === to) return false;
      await node.installSnapshot(snapshot);
      return true;
    } catch (error) {
      this.#world.note(`no snapshot from ${from.id} to ${to.id}: ${String(error)}`);
      return false;
    }
  }

  /** Sends a snapshot to a node that cannot continue without one. */
  rescue(to: Host, from: Host): void {
    void this.#transfer(from, to);
  }
}
