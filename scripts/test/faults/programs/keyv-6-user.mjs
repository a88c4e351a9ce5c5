// Uses the store under Keyv 6.
// biome-ignore-all lint/correctness/noUndeclaredDependencies: the test installs these packages
import assert from 'node:assert/strict';
import { Keyv } from 'keyv';
import { startReplica } from 'paxakos';
import { keyvStore } from 'paxakos/stores';
import { runCases } from './run-cases.mjs';

const maps = { cache: true, early: true, small: true };
const replica = await startReplica({ storage: process.argv[2], maps, logger: false });
const storeOf = (map, options) => keyvStore(map, { timeoutMs: 600_000, ...options });
const keyvOf = (namespace, map = replica.maps.cache) => new Keyv({ store: storeOf(map), namespace });
const byKey = ([one], [other]) => (one < other ? -1 : 1);
const listOf = async (keyv) => (await Array.fromAsync(keyv.iterator())).sort(byKey);

await runCases({
  async namespaces() {
    const keys = ['k', 'a:k', 'a::k', 'b::k', '::1', 'x'.repeat(5_000)];
    const keyvs = [undefined, 'a', 'a::b', 'a:b', 'ab'].map((namespace) => keyvOf(namespace));
    for (const [at, keyv] of keyvs.entries()) await keyv.setMany(keys.map((key) => ({ key, value: at })));
    for (const at of [1, 0, 2, 3, 4]) {
      assert.deepEqual(await listOf(keyvs[at]), keys.map((key) => [key, at]).sort(byKey));
      await keyvs[at].clear();
      assert.deepEqual([await listOf(keyvs[at]), await keyvs[at].get('k')], [[], undefined]);
    }
  },
  async 'several keys'() {
    const keyv = new Keyv({ store: storeOf(replica.maps.cache), namespace: 'n', checkExpired: false });
    assert.deepEqual(await keyv.setMany([{ key: 'a', value: 1, ttl: 3_600_000 }]), [true]);
    // Keyv 5 gives its keys this place.
    const { value } = await replica.maps.cache.get('keyv "n":a');
    assert.ok(Math.abs(value.expiresAt - Date.now() - 3_600_000) < 600_000);
    assert.deepEqual([await keyv.has('a'), await keyv.hasMany(['a', 'b'])], [true, [true, false]]);
    assert.deepEqual([await keyv.deleteMany(['a', 'b']), await keyv.deleteMany([])], [[true, false], []]);
  },
  async 'the values of 0.6.2'() {
    const { early } = replica.maps;
    for (const key of ['n::a', 'n::b', 'n::c', 'n::d', 'm::a'])
      await early.set(`keyv "":\n${key}`, { value: '{"value":"old"}', key });
    const keyv = keyvOf('n', early);
    assert.deepEqual([await keyv.get('a'), await keyv.set('b', 'new'), await keyv.delete('c')], ['old', true, true]);
    assert.equal((await listOf(keyv)).join(' '), 'a,old b,new d,old');
    await keyv.clear();
    assert.deepEqual([await keyvOf('n', early).get('a'), await keyvOf('m', early).get('a')], [undefined, 'old']);
  },
  async 'a shared store'() {
    const store = storeOf(replica.maps.cache);
    const [one, other, same] = ['one', 'other', 'one'].map((namespace) => new Keyv({ store, namespace }));
    await Promise.all([one.set('k', 1), other.set('k', 2)]);
    assert.deepEqual([await one.get('k'), await other.get('k'), await same.get('k')], [1, 2, 1]);
    await assert.rejects(store.clear(), /call keyvStore\(map\) for each Keyv/);
    assert.deepEqual([await one.get('k'), await other.get('k')], [1, 2]);
  },
  async eviction() {
    await replica.maps.small.setLimits({ keysMax: 2 });
    const keyv = new Keyv({ store: storeOf(replica.maps.small, { whenFull: 'evict' }), namespace: 'n' });
    for (const key of 'cabd') await keyv.set(key, 1);
    assert.equal((await listOf(keyv)).join(' '), 'b,1 d,1');
  },
  async 'one error for a failed read'() {
    const [keyv, errors] = [keyvOf('n'), []];
    keyv.on('error', (error) => errors.push(error.code));
    await replica.stop();
    assert.deepEqual([await keyv.get('k'), errors.length], [undefined, 1]);
  },
});
