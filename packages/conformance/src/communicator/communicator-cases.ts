import { type Communicator, type OverTransportOptions, overTransport, type Transport } from '@paxakos/core';
import { casesOf } from '../transport/run-case.ts';
import type { TransportCapability, TransportFixture } from '../transport/transport-fixture.ts';
import { chunkCases } from './chunk-cases.ts';
import { CommunicatorHarness } from './communicator-harness.ts';
import { messageCases } from './message-cases.ts';
import { resilienceCases } from './resilience-cases.ts';

/** A rule that a communicator must follow. */
export interface CommunicatorCase {
  /** A description of the rule. */
  readonly title: string;
  /** The capabilities that the case needs from the transport and its fixture. */
  readonly requires: readonly TransportCapability[];
  /** Checks the rule. Rejects if the communicator breaks it, or if the case does not end within 10 minutes. */
  run(): Promise<void>;
}

/** The options of `communicatorCases`. */
export interface CommunicatorSuiteOptions {
  /**
   * The size of the largest frame that the transports accept, in bytes (at least 1,024). A small value forces chunking.
   * @defaultValue the limit of the transports
   */
  readonly frameBytesMax?: number;
  /**
   * Creates the communicators.
   * @defaultValue `overTransport`
   */
  readonly communicator?: (transport: Transport, options: OverTransportOptions) => Communicator;
}

const allCases = [messageCases, chunkCases, resilienceCases].flat();

/**
 * Returns the rules of the communicator contract as cases for any test runner. Run the cases one after another. A case is left out if it
 * needs a capability missing from `capabilities`.
 *
 * @param create - Creates a fixture, as for `transportCases`.
 * @example
 * ```ts
 * for (const { title, run } of communicatorCases(createFixture)) test.serial(title, run);
 * ```
 */
export function communicatorCases(
  create: () => TransportFixture | Promise<TransportFixture>,
  capabilities: readonly TransportCapability[] = [],
  options: CommunicatorSuiteOptions = {},
): readonly CommunicatorCase[] {
  const { communicator = overTransport, frameBytesMax } = options;
  return casesOf(
    allCases,
    capabilities,
    async () => new CommunicatorHarness(await create(), communicator, frameBytesMax),
  );
}
