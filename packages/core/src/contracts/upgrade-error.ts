import { AppendError } from './errors.ts';
import type { NodeId } from './numbers.ts';

/**
 * Some members may run code that is too old for the entry, according to the `entryVersions` option. Code: `PAXAKOS_UPGRADE`; effect: none.
 */
export class UpgradeError extends AppendError {
  readonly entryType: string;
  /** The version that every member must run. */
  readonly version: number;
  /** The versions of the members that prevent the append; `undefined` if the version of a member is not known. */
  readonly members: ReadonlyMap<NodeId, number | undefined>;

  constructor(entryType: string, version: number, members: ReadonlyMap<NodeId, number | undefined>) {
    const reasons = [...members].map(([id, runs]) =>
      runs === undefined ? `the version of "${id}" is not known` : `"${id}" runs version ${runs}`,
    );
    const problem = `entries of type ${JSON.stringify(entryType)} need version ${version} on every member, but ${reasons.join(', ')}`;
    super('PAXAKOS_UPGRADE', 'none', `${problem}: upgrade these members, or remove those that are gone`);
    this.entryType = entryType;
    this.version = version;
    this.members = members;
  }

  /** True if no member is known to run an older version. Members whose version is not known may only need a moment to answer. */
  override get isRetryable(): boolean {
    return [...this.members.values()].every((version) => version === undefined);
  }
}
