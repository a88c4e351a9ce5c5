// ts-jest compiles this file to CommonJS, and checks its types.
/// <reference types="jest" />
import { startNode } from 'paxakos';

test('a node has its types', async () => {
  const node = await startNode({ id: 'a', members: [{ id: 'a' }], transport: 'memory:', locks: true });
  // @ts-expect-error: the types are not `any`
  expect(node.locks.unknown).toBeUndefined();
  expect(await node.locks.using('report', () => 1)).toBe(1);
  await node.stop();
});
