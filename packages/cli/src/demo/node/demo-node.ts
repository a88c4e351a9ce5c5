import type { PaxakosNode } from '@paxakos/core';
import { type Admin, type Features, startNode } from 'paxakos';
import { type Calculator, calculators } from '../calculator/calculator.ts';
import { calculatorCodec } from '../calculator/calculator-codec.ts';
import type { CalculatorOperation } from '../calculator/calculator-operation.ts';
import { type DataDirectory, nodeIds } from '../data-directory.ts';

/** A node of the demonstration. */
export type DemoNode = PaxakosNode<CalculatorOperation, Calculator> & { readonly admin?: Admin };

/** The options of a demonstration node. */
export interface DemoNodeOptions {
  readonly directory: DataDirectory;
  /** The address of the bus. */
  readonly bus: string;
  /** If true, a dead leader is detected sooner, but the nodes send more messages. */
  readonly isFast: boolean;
  /** If true, the node serves the status page, at any free port. */
  readonly hasPage?: boolean;
}

/** Starts one of the three nodes with the default features. Its storage is in the data directory. */
export async function startDemoNode(
  id: string,
  { directory, bus, isFast, hasPage }: DemoNodeOptions,
): Promise<DemoNode> {
  return await startNode({
    id,
    cluster: directory.cluster,
    members: nodeIds.map((member) => ({ id: member })),
    state: calculators,
    transport: bus,
    codec: calculatorCodec,
    storage: directory.storageOf(id),
    admin: hasPage === true && (await import('@paxakos/admin')).admin({ port: 0 }),
    features: {
      // Nodes compare only the number of operations and the value, because a digest of the whole state would take too long. If two states differ,
      // these two numbers almost always differ as well.
      verify: { digest: ({ applied, value }) => `${applied} ${value}` },
      ...(isFast ? fast : {}),
    },
  });
}

const fast: Features = {
  ensureLeadership: { intervalMs: 60 },
  delegation: { resendMs: 20, cancelMs: 60, answerMs: 500 },
};
