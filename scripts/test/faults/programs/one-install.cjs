// Uses admin, metrics and a recipe in a project that has only `paxakos`.
const { mkdtempSync } = require('node:fs');
const { connect, defineRecipe, startNode, startReplica } = require('paxakos');

const loaded = (pattern) =>
  [...Object.keys(require.cache), ...process.moduleLoadList].filter((name) => pattern.test(name));

async function main() {
  const visits = defineRecipe({
    name: 'visits',
    map: { name: 'acme/visits' },
    create: ({ data }) => ({ count: () => data.map.increment('all') }),
  });
  const loadedEarly = loaded(/inlined|bundled.(leaser|link)|coordination.dist.index|^NativeModule http$/);

  const cluster = { members: ['a'], transport: 'memory:', decorations: [visits], logger: false };
  const node = await startNode({ ...cluster, id: 'a', storage: false, maps: {}, metrics: true });
  const client = await connect(cluster);
  await node.visits.count();
  const count = await client.visits.count();
  const replica = await startReplica({ storage: mkdtempSync('data-'), admin: { port: 0 }, logger: false });
  const texts = [await node.metrics.registry.metrics(), await (await fetch(`${replica.admin.url}/metrics`)).text()];
  await Promise.all([client.stop(), replica.stop()]);
  await node.stop();
  return { loadedEarly, visits: count, hasMetrics: texts.every((text) => /^paxakos_has_majority/m.test(text)) };
}

void main().then((result) => console.log(JSON.stringify(result)));
