// Goal: a write stores Zod's own result if an earlier variant of a union is asynchronous. Zod 4.7 awaits such a variant only in an asynchronous
// run, and takes a later one otherwise. Method: a member and a client write with a new schema, whose first run is a synchronous attempt.
import { validateWith } from '@paxakos/schemas/internal';
import test from 'ava';
import type { ClusterMap } from '../src/index.ts';
import { ClientCluster } from './client-cluster.ts';
import { type Zod, zodVersions } from './zod-versions.ts';

const order = { item: 'tea', coupon: 'free' };
const couponsOf: Record<string, (z: Zod) => Zod> = {
  refinement: (z) => z.string().refine?.(async () => true) ?? z.string().check(z.refine(async () => true)),
  transform: (z) => z.string().transform?.(async (text: string) => text) ?? z.transform(async (text: string) => text),
};

for (const [version, z] of zodVersions)
  for (const [kind, couponOf] of Object.entries(couponsOf))
    test(`H118: with ${version}, a variant with an asynchronous ${kind} has the result of Zod, also in the first write`, async (t) => {
      const schemaOf = (): Zod =>
        z.union([z.object({ item: z.string(), coupon: couponOf(z) }), z.object({ item: z.string() })]);
      const value = await schemaOf().parseAsync(order);
      if (version === 'zod') t.deepEqual(value, order);
      t.deepEqual(await validateWith(schemaOf(), order), { value }, 'as for the data of a job, and for an entry');
      const cluster = new ClientCluster();
      cluster.schemas = { c: { config: schemaOf() } };
      await cluster.startLed();
      const client = await cluster.connect('w', 'c', { maps: { config: schemaOf() } } as never);
      const plain: ClusterMap = cluster.node('a').maps.config;
      for (const [at, writer] of [cluster.node('c'), client, cluster.node('c'), client].entries()) {
        await cluster.clock.run((writer.maps.config as ClusterMap).set(`${at}`, order));
        t.deepEqual((await cluster.clock.run(plain.get(`${at}`, { consistency: 'linearizable' })))?.value, value);
      }
    });
