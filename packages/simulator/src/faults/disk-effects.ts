import type { Host } from '../cluster/host.ts';
import type { World } from '../cluster/world.ts';
import type { DiskEffect } from '../engine/simulated-disk.ts';

const branchOf: Readonly<Record<DiskEffect, string | undefined>> = {
  diskFull: 'a call finds the disk full',
  diskHung: 'a call hangs',
  diskLimited: undefined,
  diskSlow: undefined,
  failSync: 'a sync fails',
  failWrite: 'a write fails',
  flip: 'a flipped bit is read',
  tornTail: 'a torn tail is cut off',
};

/** Counts a disk fault towards coverage only once it has affected a call. */
export class DiskEffects {
  readonly #world: World;
  readonly #due = new Set<string>();

  constructor(world: World) {
    this.#world = world;
    for (const host of world.hosts) host.disk.faults.onEffect = (effect) => this.#met(host, effect);
  }

  /** Notes that a disk fault has begun on `host`. The fault counts towards coverage when it first affects a call. */
  await(host: Host, kind: DiskEffect): void {
    this.#due.add(`${host.id} ${kind}`);
  }

  /** Called when the fault is over. */
  forget(host: Host, kind: DiskEffect): void {
    this.#due.delete(`${host.id} ${kind}`);
  }

  #met(host: Host, effect: DiskEffect): void {
    const branch = branchOf[effect];
    if (branch !== undefined) this.#world.count(branch);
    if (this.#due.delete(`${host.id} ${effect}`)) this.#world.count(`fault: ${effect}`);
  }
}
