// Goal: the steps of docs/guides/change-a-map.md lose no field. Method: the processes of two releases share a directory at each step.
import { until } from '@paxakos/testing';
import test from 'ava';
import { type Terminal, UserFolder } from './user-folder.ts';

async function ask(desk: Terminal, line: string): Promise<unknown> {
  const from = desk.lines.length;
  desk.type(line);
  return JSON.parse((await desk.prints(new RegExp(`^${line}: (.*)`), from))[1] as string);
}

test('H118: a map gets a field, is rolled back, renames a field and removes one, with old and new processes side by side', async (t) => {
  const folder = await new UserFolder(t).save('orders/desk', ...[1, 2, 3, 4, 5].map((at) => `orders/release-${at}`));
  const deploy = async (release: number): Promise<Terminal> => {
    const desk = folder.start(`release-${release}`);
    await desk.prints(/is open/);
    return desk;
  };
  const stored = async (id: string): Promise<unknown> =>
    JSON.parse(await folder.shell(`npx paxakos map get orders ${id} --data order-data`));
  const [ada, bob] = [
    { name: 'ada', status: 'new' },
    { name: 'bob', status: 'paid', address: 'Rome' },
  ];

  const first = await deploy(1);
  await ask(first, 'order 1 ada');
  const second = await deploy(2);
  t.deepEqual(await ask(second, 'show 1'), { ...ada, address: 'pick-up' });
  await ask(second, 'order 2 bob Rome');
  t.deepEqual(await ask(first, 'pay 2'), bob);

  await second.end('SIGINT');
  await folder.shell(`npx paxakos map set orders held '${JSON.stringify(ada)}' --ttl 5s --data order-data`);
  await ask(first, 'backfill');
  const from = first.lines.length;
  await until('the end of an order that the backfill has written', () => {
    first.type('show held');
    return first.lines.slice(from).includes('show held: undefined');
  });
  t.deepEqual([await stored('1'), await stored('2')], [ada, bob]);

  const third = await deploy(3);
  t.deepEqual(await ask(third, 'show 1'), { ...ada, buyer: 'ada', address: 'pick-up' });
  await ask(third, 'order 3 cy');
  t.like(await ask(first, 'pay 3'), { name: 'cy', buyer: 'cy', status: 'paid' });
  await ask(first, 'order 4 dee');
  await first.end('SIGKILL');
  await ask(third, 'backfill');
  t.like(await stored('4'), { buyer: 'dee' });

  const fourth = await deploy(4);
  await ask(fourth, 'order 5 eve');
  t.like(await ask(third, 'pay 5'), { buyer: 'eve', status: 'paid' });
  await third.end('SIGINT');
  for (const [at, buyer] of ['ada', 'bob', 'cy', 'dee', 'eve'].entries())
    t.like(await ask(fourth, `pay ${at + 1}`), { buyer });
  t.like(await stored('2'), bob);

  await ask(await deploy(5), 'backfill');
  t.deepEqual(await stored('2'), { buyer: 'bob', status: 'paid', address: 'Rome' });
});
