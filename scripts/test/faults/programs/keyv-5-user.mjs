// Uses the store under Keyv 5. Early versions lack some calls, and the cases leave those out.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { startReplica } from 'paxakos';
import { keyvStore } from 'paxakos/stores';
import { runCases } from './run-cases.mjs';

// Keyv 5.0.0 cannot be imported, and exports its class itself.
const exported = createRequire(import.meta.url)('keyv');
const Keyv = exported.default ?? exported;

const replica = await startReplica({ storage: process.argv[2], maps: { cache: true }, logger: false });
const { cache } = replica.maps;
const keyvOf = (namespace) => new Keyv({ store: keyvStore(cache, { timeoutMs: 600_000 }), namespace });

async function listOf(keyv) {
  const all = [];
  for await (const entry of keyv.iterator()) all.push(entry);
  return all.sort(([one], [other]) => (one < other ? -1 : 1));
}

await runCases({
  async namespaces() {
    const keys = ['k', 'x'.repeat(5_000), 'z:k'];
    const keyvs = ['a', 'ab', 'keyv'].map(keyvOf);
    for (const [at, keyv] of keyvs.entries()) await Promise.all(keys.map((key) => keyv.set(key, at)));
    for (const [at, keyv] of keyvs.entries()) {
      assert.deepEqual(
        await listOf(keyv),
        keys.map((key) => [key, at]),
      );
      await keyv.clear();
      assert.deepEqual([await listOf(keyv), await keyv.get('k')], [[], undefined]);
    }
  },
  async 'the stored form, which processes with other versions share'() {
    await keyvOf('n').set('k', { bytes: Buffer.from('ab') }, 3_600_000);
    const { value } = await cache.get('keyv "n":k');
    assert.ok(Math.abs(value.expiresAt - Date.now() - 3_600_000) < 600_000);
    assert.deepEqual(JSON.parse(value.value).value, { bytes: ':base64:YWI=' });
    assert.deepEqual(await keyvOf('n').get('k'), { bytes: Buffer.from('ab') });
  },
  async 'several keys'() {
    const keyv = keyvOf('several');
    assert.deepEqual(await Promise.all([keyv.set('a', 1), keyv.set('b', null)]), [true, true]);
    assert.deepEqual(await keyv.get(['a', 'none', 'b']), [1, undefined, null]);
    assert.deepEqual([await keyv.has('a'), await keyv.has('none')], [true, false]);
    assert.deepEqual([await keyv.delete(['a', 'b']), await keyv.delete('a')], [true, false]);
    if (keyv.setMany === undefined) return;
    assert.deepEqual(await keyv.setMany([{ key: 'c', value: 3 }]), [true]);
    // In 5.3 and 5.4, `hasMany` prefixes the keys twice, with any store. So Keyv's own store gives the expected result.
    const plain = new Keyv();
    await plain.set('c', 3);
    assert.deepEqual(await keyv.hasMany(['c', 'a']), await plain.hasMany(['c', 'a']));
  },
  async 'one error for a failed read'() {
    const [keyv, errors] = [keyvOf('n'), []];
    keyv.on('error', (error) => errors.push(error.code));
    await replica.stop();
    // Before 5.3, Keyv passes on the rejection of any store. Later versions take it for a miss.
    const failing = new Keyv({ store: Object.assign(new Map(), { get: () => Promise.reject(new Error('down')) }) });
    const outcomeOf = (each) => each.get('k').catch(() => 'rejects');
    assert.deepEqual([await outcomeOf(keyv), errors], [await outcomeOf(failing), ['PAXAKOS_SHUT_DOWN']]);
  },
});
