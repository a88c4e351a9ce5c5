import { createInterface } from 'node:readline';
import { startReplica } from 'paxakos';

const [name] = process.argv.slice(2);
const replica = await startReplica({ storage: 'config-data', maps: { config: true }, stopOnSignals: true });
async function setLimit(line: string) {
  const { version } = await replica.maps.config.set('limit', Number(line));
  console.log(`${name} has set the limit ${line} as version ${version}`);
}
createInterface(process.stdin).on('line', (line) => void setLimit(line));
for await (const { value, version } of replica.maps.config.watch('limit'))
  console.log(`${name} uses the limit ${String(value)} of version ${version}`);
