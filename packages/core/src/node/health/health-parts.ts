import type { NodeId, Status } from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import type { Protocol } from '../../protocol/index.ts';
import type { Appends } from '../append/appends.ts';
import type { Applier } from '../apply/applier.ts';
import type { MemberFormats } from '../members/member-formats.ts';
import type { Newcomers } from '../members/newcomers.ts';
import type { Contacts } from '../runtime/contacts.ts';
import type { Driver } from '../runtime/driver.ts';
import type { StopHooks } from '../runtime/stop-hooks.ts';
import type { MissingDecorations } from './missing-decorations.ts';
import type { SlownessParts } from './slowness.ts';

/** The parts of a node from which its condition is described. */
export interface HealthParts extends SlownessParts {
  readonly status: Status;
  readonly failure: unknown;
  readonly isRemoved: boolean;
  readonly appends: Appends;
  readonly applier: Applier;
  readonly contacts: Contacts;
  readonly driver: Driver;
  readonly formats: MemberFormats;
  readonly missing: MissingDecorations;
  readonly moved: { readonly remedy: string | undefined };
  readonly newcomers: Newcomers;
  readonly protocol: Protocol;
  readonly snapshots: { readonly failure: unknown };
  readonly stopHooks: StopHooks;
}

/** The incarnations with which the members have answered a health check. */
export type Answers = ReadonlyMap<NodeId, IncarnationId>;
