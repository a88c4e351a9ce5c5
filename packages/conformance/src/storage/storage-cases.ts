import { casesOf } from '../transport/run-case.ts';
import { appendCases } from './append-cases.ts';
import { durabilityCases } from './durability-cases.ts';
import { failureCases } from './failure-cases.ts';
import { noteCases } from './note-cases.ts';
import { openCases } from './open-cases.ts';
import { readCases } from './read-cases.ts';
import { snapshotCases } from './snapshot-cases.ts';
import type { StorageCapability, StorageFixture } from './storage-fixture.ts';
import { StorageHarness } from './storage-harness.ts';

/** A rule that a storage must follow. */
export interface StorageCase {
  /** A description of the rule. */
  readonly title: string;
  /** The capabilities that the case needs. */
  readonly requires: readonly StorageCapability[];
  /** Checks the rule. Rejects if the storage breaks it, or if the case does not end within 10 minutes. */
  run(): Promise<void>;
}

/**
 * Returns the rules of the storage contract as cases for any test runner. Each case creates a fixture, uses it and disposes of it. A case
 * is left out if it needs a capability missing from `capabilities`.
 *
 * @example
 * ```ts
 * for (const { title, run } of storageCases(createFixture, ['durable'])) test(title, run);
 * ```
 */
export function storageCases(
  create: () => StorageFixture | Promise<StorageFixture>,
  capabilities: readonly StorageCapability[] = [],
): readonly StorageCase[] {
  const tables = [openCases, appendCases, readCases, snapshotCases, durabilityCases, failureCases, noteCases];
  return casesOf(tables.flat(), capabilities, async () => new StorageHarness(await create()));
}
