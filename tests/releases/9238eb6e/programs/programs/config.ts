import { createInterface } from 'node:readline';
import { start } from './common-start.ts';

const node = await start();
async function setLimit(line: string) {
  const { version } = await node.maps.config.set('limit', Number(line));
  console.log(`${node.id} has set the limit ${line} as version ${version}`);
}
createInterface(process.stdin).on('line', (line) => void setLimit(line));
for await (const { value, version } of node.maps.config.watch('limit'))
  console.log(`${node.id} uses the limit ${value} of version ${version}`);
