import { startNode } from 'paxakos';

const node = await startNode({ id: 'a', members: ['a'], transport: 'memory:', locks: true, admin: { port: 0 } });
const lock = await node.locks.take('report');

const answer = await fetch(`${node.admin.url}/api/locks`);
console.log(await answer.text());
await lock.release();
await node.stop();
