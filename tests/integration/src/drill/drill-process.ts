import { answerRequests } from '../processes/answer-requests.ts';
import { DrillNode, type DrillSetup } from './drill-node.ts';

/** A request for the process of a node. */
export type DrillRequest =
  | { readonly type: 'start'; readonly setup: DrillSetup }
  | { readonly type: 'cut'; readonly isCut: boolean }
  | { readonly type: 'load' | 'ready' | 'view' | 'drain' | 'stop' };

let node: DrillNode | undefined;

answerRequests(async (request: DrillRequest) => {
  if (request.type === 'start') node = await DrillNode.start(request.setup);
  else if (request.type === 'cut') node?.cut(request.isCut);
  else if (request.type === 'load') node?.load();
  else if (request.type === 'ready') await node?.untilReady();
  else if (request.type === 'view') return node?.view();
  else if (request.type === 'drain') return await node?.drain();
  else await node?.stop();
  return undefined;
});
