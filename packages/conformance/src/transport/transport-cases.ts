import { busCases } from './bus-cases.ts';
import { deliveryCases } from './delivery-cases.ts';
import { isolationCases } from './isolation-cases.ts';
import { lifecycleCases } from './lifecycle-cases.ts';
import { loadCases } from './load-cases.ts';
import { remoteCases } from './remote-cases.ts';
import { casesOf } from './run-case.ts';
import type { TransportCapability, TransportFixture } from './transport-fixture.ts';
import { TransportHarness } from './transport-harness.ts';

/** A rule that a transport must follow. */
export interface TransportCase {
  /** A description of the rule. */
  readonly title: string;
  /** The capabilities that the case needs. */
  readonly requires: readonly TransportCapability[];
  /** Checks the rule. Rejects if the transport breaks it, or if the case does not end within 10 minutes. */
  run(): Promise<void>;
}

const allCases = [deliveryCases, isolationCases, loadCases, lifecycleCases, busCases, remoteCases].flat();

/**
 * Returns the rules of the transport contract as cases for any test runner. Each case creates a fixture, uses it and disposes of it. Run
 * the cases one after another, because some of them measure memory. A case is left out if it needs a capability missing from
 * `capabilities`.
 *
 * @example
 * ```ts
 * for (const { title, run } of transportCases(createFixture, ['ordered'])) test.serial(title, run);
 * ```
 */
export function transportCases(
  create: () => TransportFixture | Promise<TransportFixture>,
  capabilities: readonly TransportCapability[] = [],
): readonly TransportCase[] {
  return casesOf(allCases, capabilities, async () => new TransportHarness(await create()));
}
