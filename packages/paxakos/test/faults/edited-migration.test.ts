// Goal: a `migrate` that is edited after its switch changes no acknowledged state. Method: a crash comes before the snapshot of the switch.
import { until } from '@paxakos/testing';
import test from 'ava';
import { EditedShop, withList } from './edited-shop.ts';

test('H109 an edited migrate must not replay its switch with another result', async (t) => {
  const shop = await new EditedShop(t).run({}, 60, 'stop');
  const top = `import { member as previous } from '${shop.release({}).href}';`;
  const second = (free: string) => ({
    ...withList,
    top,
    parts: `version: 2, previous, migrate: (free) => ({ free: ${free} })`,
  });
  shop.holdsSnapshots = true;
  const node = await shop.start(second('free'));
  await until('the switch', async () => typeof (await node.query('all')) === 'object');
  await shop.crash(node);
  await t.throwsAsync(shop.start(second('free + 1')), { code: 'PAXAKOS_STATE_EDITED' });
  t.like(await (await shop.start(second('free + 0'))).query('all'), { free: 40 });
});
