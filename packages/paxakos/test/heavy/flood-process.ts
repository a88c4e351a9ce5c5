// The process of `floods.test.ts`. It makes 200,000 calls of one kind without an `await`, and prints how they have ended.
import { startNode, startReplica } from '../../src/index.ts';
import { type FloodName, floodCalls, floods } from './floods.ts';
import { tally } from './loads.ts';
import { type Caller, member } from './shelf.ts';

const [entrance, name, storage] = process.argv.slice(2) as [string, FloodName, string];
const common = { storage, schedules: true, logger: false } as const;
const recipes = { locks: true, elections: true, presence: true } as const;
const started =
  entrance === 'startNode'
    ? await startNode({ ...common, id: 'a', members: ['a'], transport: `tcp+unix://${storage}`, member, ...recipes })
    : await startReplica({ ...common, member: new URL('./shelf.js', import.meta.url) });
const caller = started as unknown as Caller;
const counts = await tally(floodCalls, (at) => floods[name](caller, at));
await floods[name](caller, floodCalls);
console.log(JSON.stringify(counts));
await started.stop();
