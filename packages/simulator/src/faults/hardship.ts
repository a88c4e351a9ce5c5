import type { Host } from '../cluster/host.ts';
import type { World } from '../cluster/world.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';

type Way = readonly [from: string, to: string];

const fates = ['is dead', 'flaps', 'hears nobody', 'reaches nobody', 'has cut links', 'has lossy links'] as const;
type Fate = (typeof fates)[number];

/**
 * The seed selects one item from `slowParts` and one from `settings`. Any 90 consecutive seeds cover each combination, with an odd and with an even
 * seed.
 */
const slowParts = ['nothing', 'nothing', 'links', 'disks', 'both'] as const;
const settings = [
  'leader link',
  'is dead',
  'mixed',
  'is dead',
  'flaps',
  'leader link',
  'mixed',
  'lossy leader',
  'lossy network',
] as const;
/** The loss rate of every link in the setting `lossy network`. */
const networkLoss = 0.05;

/**
 * The permanent faults of a run with `heals: 'majority'`: slow disks and slow or lossy links anywhere, and dead nodes and broken links outside the
 * majority.
 */
export class Hardship {
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #setting: (typeof settings)[number] | 'laggards';
  readonly #syncMs: number;
  readonly #roundTripMs: number;
  #texts: string[] = [];
  readonly #flapping = new Map<Host, () => void>();
  /** True if these faults may begin only once the cluster has a leader. */
  readonly needsLeader: boolean;
  /** The node whose links lose most of their frames, while all other nodes and links are intact. It must not stay the leader. */
  lossyLeader: Host | undefined;

  constructor(world: World, seed: number, hasLaggards: boolean) {
    const random = world.random.fork('hardship');
    this.#world = world;
    this.#random = random;
    this.#setting = hasLaggards ? 'laggards' : (settings[seed % settings.length] ?? 'mixed');
    const slow = hasLaggards ? 'nothing' : slowParts[seed % slowParts.length];
    this.#syncMs = slow === 'disks' || slow === 'both' ? random.pick([400, 1_500, 3_000]) : 0;
    this.#roundTripMs = slow === 'links' || slow === 'both' ? random.pick([500, 1_000, 1_500]) : 0;
    this.needsLeader = this.#setting === 'leader link' || this.strikesLeader || hasLaggards || random.chance(0.25);
  }

  /** True if the chosen majority should exclude the leader. */
  get strikesLeader(): boolean {
    return this.#setting === 'lossy leader';
  }

  /**
   * True if the chosen majority should include the leader. In the setting `laggards`, the nodes outside the majority must fall behind, which a leader
   * never does.
   */
  get keepsLeader(): boolean {
    return this.#setting === 'laggards';
  }

  /** The time that slow disks and links add to one round, in ms. */
  get roundMs(): number {
    return this.#syncMs + this.#roundTripMs;
  }

  get description(): string {
    return this.#texts.join('; ') || 'no fault stays';
  }

  begin(majority: readonly Host[]): void {
    const others = this.#world.hosts.filter((host) => host.hasStarted && !majority.includes(host));
    this.#slowDown();
    if (this.#setting === 'leader link') return this.#cutLeaderLink(majority);
    if (this.#setting === 'lossy leader') return this.#spoilLeaderLinks(others);
    if (this.#setting === 'lossy network') return this.#spoilAllLinks();
    if (this.#setting === 'laggards') return this.#holdBack(others);
    for (const host of others) this.#strike(host, this.#setting === 'mixed' ? this.#random.pick(fates) : this.#setting);
    // Sometimes restart the majority, so that its nodes forget all that they have learned about each other.
    if (!this.#random.chance(0.25)) return;
    for (const host of majority) host.crash(false);
    this.#note('the majority restarts');
  }

  /** Stops cutting and mending links periodically, and lets dead nodes start again. `endFaults` ends the other faults. */
  end(): void {
    for (const cancel of this.#flapping.values()) cancel();
    for (const host of this.#world.hosts) host.isDead = false;
    this.#texts = [];
    this.lossyLeader = undefined;
  }

  #note(branch: string, text = branch): void {
    this.#world.count(`majority: ${branch}`);
    this.#texts.push(text);
  }

  #slowDown(): void {
    const { hosts, network } = this.#world;
    if (this.#syncMs > 0) {
      const slow = this.#random.chance(0.7) ? hosts : this.#random.sample(hosts, Math.ceil(hosts.length / 2));
      for (const { disk } of slow) disk.faults.syncMs = this.#syncMs;
      const where = slow === hosts ? '' : ` on ${slow.map(({ id }) => id).join(', ')}`;
      this.#note('slow syncs', `syncs take ${this.#syncMs} ms${where}`);
    }
    if (this.#roundTripMs === 0) return;
    network.weather = { ...network.weather, latencyMs: this.#roundTripMs / 2 - network.weather.jitterMs };
    this.#note('slow round trips', `round trips take ${this.#roundTripMs} ms`);
  }

  /** Cuts the link between the leader and one follower. Exactly one of the two belongs to the majority. */
  #cutLeaderLink(majority: readonly Host[]): void {
    const { leader, memberHosts, network } = this.#world;
    if (leader === undefined) return;
    const followers = memberHosts.filter(
      (host) => host !== leader && majority.includes(host) !== majority.includes(leader),
    );
    if (followers.length === 0) return;
    const { id } = this.#random.pick(followers);
    const ways = this.#random.sample<Way>(
      [
        [leader.id, id],
        [id, leader.id],
      ],
      1 + this.#random.below(2),
    );
    for (const way of ways) network.cut(...way);
    this.#note('one link of the leader is cut', `one link of the leader ${leader.id} is cut: ${textOf(ways)}`);
  }

  #spoilLeaderLinks(others: readonly Host[]): void {
    const { leader } = this.#world;
    if (leader === undefined || !others.includes(leader)) return;
    this.#strike(leader, 'has lossy links');
    this.#world.count('majority: the leader has lossy links');
    this.lossyLeader = leader;
  }

  #spoilAllLinks(): void {
    const { network } = this.#world;
    network.weather = { ...network.weather, loss: networkLoss };
    this.#note('all links are lossy', `all links lose ${networkLoss * 100} %`);
  }

  #holdBack(others: readonly Host[]): void {
    const { hosts, network } = this.#world;
    for (const { id } of others) {
      const senders = hosts.map((host) => host.id).filter((from) => from !== id);
      if (this.#random.chance(0.5)) {
        const delayMs = this.#random.pick([1_000, 2_500, 8_000, 30_000]);
        for (const from of senders) network.delay(from, id, delayMs);
        this.#note('another node hears late', `${id} hears everything ${delayMs} ms late`);
      } else {
        const bytesPerMs = this.#random.pick([0.1, 0.3, 1, 2]);
        for (const from of senders) network.limit(from, id, bytesPerMs);
        this.#note('another node hears slowly', `${id} hears ${bytesPerMs * 1_000} bytes a second`);
      }
    }
  }

  #strike(host: Host, fate: Fate): void {
    const { hosts, network } = this.#world;
    const outward = hosts.filter((other) => other !== host).map(({ id }): Way => [host.id, id]);
    const inward = outward.map(([from, to]): Way => [to, from]);
    const all = [...outward, ...inward];
    const who = host.node?.status === 'leading' ? `the leader ${host.id}` : host.id;
    const note = (detail = ''): void => this.#note(`another node ${fate}`, `${who} ${fate}${detail}`);
    if (fate === 'is dead') {
      host.crash(true);
      host.isDead = true;
      return note();
    }
    if (fate === 'flaps') {
      const everyMs = this.#random.pick([300, 1_000, 1_000, 4_000]);
      this.#flap(host, all, everyMs, 'cut');
      return note(` every ${everyMs} ms`);
    }
    if (fate === 'has lossy links') {
      const [percent, lossy] = [this.#random.pick([50, 70, 90]), this.#random.pick([inward, outward, all])];
      for (const way of lossy) network.lose(...way, percent / 100);
      return note(`: ${textOf(lossy)} lose ${percent} %`);
    }
    const some = this.#random.sample(all, 1 + this.#random.below(all.length));
    const ways = { 'hears nobody': inward, 'reaches nobody': outward, 'has cut links': some }[fate];
    for (const way of ways) network.cut(...way);
    note(ways === some ? `: ${textOf(ways)}` : '');
  }

  #flap(host: Host, ways: readonly Way[], everyMs: number, step: 'cut' | 'mend'): void {
    const { network, scheduler } = this.#world;
    for (const way of ways) network[step](...way);
    const next = (): void => this.#flap(host, ways, everyMs, step === 'cut' ? 'mend' : 'cut');
    this.#flapping.set(host, scheduler.after(everyMs, next));
  }
}

function textOf(ways: readonly Way[]): string {
  return ways.map((way) => way.join('→')).join(', ');
}
