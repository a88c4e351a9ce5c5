import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { startShop } from './shop.ts';

await test('two shops sell each seat once, print its ticket, and report the rest', { timeout: 60_000 }, async (t) => {
  const folder = mkdtempSync(`${tmpdir()}/shop-`);
  const shops = await Promise.all([startShop(folder, '* * * * * *'), startShop(folder, '* * * * * *')]);
  t.after(async () => {
    await Promise.all(shops.map(({ replica }) => replica.stop()));
    rmSync(folder, { recursive: true });
  });

  const booked = await Promise.all(shops.map((shop) => shop.book(60)));
  assert.equal(booked.filter(Boolean).length, 1);

  const read = (name: string) => existsSync(`${folder}/${name}`) && readFileSync(`${folder}/${name}`, 'utf8');
  while (read('ticket-1-60.txt') !== 'seats 1-60' || read('report.txt') !== '40 seats are free')
    await sleep(50, null, { signal: t.signal });
});
