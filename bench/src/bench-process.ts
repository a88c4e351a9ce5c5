import {
  type BenchLoad,
  BenchNode,
  type BenchNodeSetup,
  type BenchResult,
  type Mix,
  type MixResult,
} from './bench-node.ts';
import type { NodeUsage } from './usage-meter.ts';

/** A request for the process of a node. */
export type BenchRequest =
  | { readonly type: 'start'; readonly setup: BenchNodeSetup }
  | { readonly type: 'run'; readonly load: BenchLoad }
  | { readonly type: 'mix'; readonly mix: Mix }
  | { readonly type: 'usage' }
  | { readonly type: 'stop' };

/** The result of a request. */
export type BenchReply = BenchResult | MixResult | NodeUsage;

/** The answer to a request. Each request gets one. */
export type BenchAnswer =
  | { readonly type: 'done'; readonly result?: BenchReply }
  | { readonly type: 'failed'; readonly reason: string };

let node: BenchNode | undefined;

async function handle(request: BenchRequest): Promise<BenchReply | undefined> {
  if (request.type === 'run') return await node?.run(request.load);
  if (request.type === 'mix') return await node?.mix(request.mix);
  if (request.type === 'usage') return node?.usage();
  if (request.type === 'start') node = await BenchNode.start(request.setup);
  else await node?.stop();
  return undefined;
}

process.on('message', (request: BenchRequest) => {
  const answer = (text: BenchAnswer) => process.send?.(text, () => request.type === 'stop' && process.disconnect());
  handle(request).then(
    (result) => answer({ type: 'done', ...(result === undefined ? {} : { result }) }),
    (error: unknown) => answer({ type: 'failed', reason: (error as Error).message }),
  );
});
