import { start } from 'node:repl';
import { startNode } from 'paxakos';

const [id = 'a'] = process.argv.slice(2);
const node = await startNode({
  id,
  members: ['a', 'b', 'c'],
  transport: 'tcp://a@127.0.0.1:7111,b@127.0.0.1:7112,c@127.0.0.1:7113',
  storage: `shared-data/${id}`,
  locks: true,
  maps: { config: true },
});

// A prompt at which you can use the node. Ctrl-D stops it.
const prompt = start(`${id}> `).on('exit', () => void node.stop());
Object.assign(prompt.context, { node });
