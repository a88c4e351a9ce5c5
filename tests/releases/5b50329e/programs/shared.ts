import { start } from 'node:repl';
import { startReplica } from 'paxakos';

const replica = await startReplica({ storage: 'shared-data', maps: { config: true } });

// A prompt at which you can use the replica. Ctrl-D stops it.
const prompt = start(`${process.argv[2]}> `).on('exit', () => void replica.stop());
Object.assign(prompt.context, { replica });
