import type { Host } from '../cluster/host.ts';
import type { World } from '../cluster/world.ts';
import type { DiskEffects } from './disk-effects.ts';
import type { LastingFault } from './fault.ts';

/** A node's downtime while its code is replaced, in ms. */
const replacingMs = 50;

/** The parts that lasting faults use. */
interface LastingFaultsParts {
  readonly world: World;
  readonly diskEffects: DiskEffects;
  /** Calls a function after a delay in ms, unless the faults are over by then. */
  readonly later: (delayMs: number, run: () => void) => void;
}

/** Carries out the faults that do not end by themselves. */
export class LastingFaults {
  readonly #parts: LastingFaultsParts;

  constructor(parts: LastingFaultsParts) {
    this.#parts = parts;
  }

  /** Returns true if the fault happens. */
  begin(fault: LastingFault): boolean {
    const { diskEffects, world } = this.#parts;
    switch (fault.kind) {
      case 'linkLimited':
        world.network.limit(fault.from, fault.to, fault.bytesPerMs);
        return true;
      case 'diskLimited': {
        const host = world.host(fault.node);
        if (host.isVolatile || !host.hasStarted) return false;
        host.disk.faults.bytesPerMs = fault.bytesPerMs;
        diskEffects.await(host, 'diskLimited');
        return true;
      }
      case 'otherFormat':
        world.observe({ type: 'formatsDiffer' });
        world.network.changeFormat(fault.node);
        return world.host(fault.node).hasStarted;
      case 'refuseAll':
        world.host(fault.node).voter.refusesAll = true;
        return world.host(fault.node).hasStarted;
      case 'refuseType':
        for (const id of fault.nodes) world.host(id).voter.refusedType = world.newType;
        return fault.nodes.some((id) => world.host(id).hasStarted);
      case 'downgrade':
      case 'upgrade':
        return this.#replaceCode(fault);
    }
  }

  /**
   * Restarts the nodes with old or new code, one after another. A node without a disk keeps its code, because it could lose its
   * data in a restart.
   */
  #replaceCode({ everyMs, kind, nodes }: Extract<LastingFault, { readonly kind: 'downgrade' | 'upgrade' }>): boolean {
    const isOld = kind === 'downgrade';
    const hosts = nodes.map((id) => this.#parts.world.host(id));
    const replaced = hosts.filter((host) => !host.isVolatile && host.hasOldCode !== isOld);
    replaced.forEach((host, index) => {
      this.#parts.later(index * everyMs, () => replaceCode(host, isOld));
    });
    return replaced.some(({ hasStarted }) => hasStarted);
  }
}

/** Restarts a node with old or new code. If the node is not running, it picks up the code at its next start. */
export function replaceCode(host: Host, isOld: boolean): void {
  host.hasOldCode = isOld;
  if (host.life !== undefined && (host.life.unknownType !== undefined) !== isOld) host.stop(replacingMs);
}
