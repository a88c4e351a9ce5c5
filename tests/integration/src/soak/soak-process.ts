import { answerRequests } from '../processes/answer-requests.ts';
import { SoakNode, type SoakReport, type SoakSetup, type SoakStatus } from './soak-node.ts';

/** A request for the process of a node. */
export type SoakRequest =
  | { readonly type: 'start'; readonly setup: SoakSetup }
  | { readonly type: 'run'; readonly perSecond: number }
  | { readonly type: 'fill' | 'status' | 'report' | 'stop' };

type SoakResult = SoakReport | SoakStatus | undefined;

let node: SoakNode | undefined;

async function handle(request: SoakRequest): Promise<SoakResult> {
  if (request.type === 'start') node = await SoakNode.start(request.setup);
  else if (request.type === 'run') node?.run(request.perSecond);
  else if (request.type === 'fill') await node?.fill();
  else if (request.type === 'status') return await node?.status();
  else if (request.type === 'report') return node?.report();
  else await node?.stop();
  return undefined;
}

answerRequests(handle);
