// Counts once in the cluster that the environment names, and stays until a signal arrives. A CommonJS bundle allows no top-level await.
import { clusterFromEnvironment, connect, startReplica } from 'paxakos';

const options = { maps: { counts: true }, stopOnSignals: true };
const starting = process.argv.includes('client')
  ? connect({ ...options, ...clusterFromEnvironment(process.env, { as: 'client' }), id: 'client' })
  : startReplica({ ...options, storage: 'count-data', ...clusterFromEnvironment(process.env) });
void starting.then(async ({ maps }) => console.log(`counted ${await maps.counts.increment('all')}`));
