// Uses the store under cache-manager, through Keyv.
// biome-ignore-all lint/correctness/noUndeclaredDependencies: the test installs these packages
import assert from 'node:assert/strict';
import { createCache } from 'cache-manager';
import { Keyv } from 'keyv';
import { startReplica } from 'paxakos';
import { keyvStore } from 'paxakos/stores';
import { runCases } from './run-cases.mjs';

const replica = await startReplica({ storage: process.argv[2], maps: { cache: true }, logger: false });
const cacheOf = () =>
  createCache({ stores: [new Keyv({ store: keyvStore(replica.maps.cache, { timeoutMs: 600_000 }) })] });
const [one, other] = [cacheOf(), cacheOf()];

await runCases({
  async 'two caches share a computed value and its expiry'() {
    assert.deepEqual([await one.wrap('k', () => 1, 3_600_000), await other.wrap('k', () => 2)], [1, 1]);
    assert.ok(Math.abs((await other.ttl('k')) - Date.now() - 3_600_000) < 600_000);
  },
  async 'several keys'() {
    await one.mset(['a', 'b'].map((key) => ({ key, value: key })));
    await one.del('a');
    assert.deepEqual(await other.mget(['a', 'b']), [undefined, 'b']);
    await one.clear();
    assert.deepEqual(await replica.maps.cache.entries(), []);
  },
});
await replica.stop();
