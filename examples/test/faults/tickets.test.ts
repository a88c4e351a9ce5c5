// Goal: the ticket service sells no seat twice, and loses no mail and no expiry. Method: guests compete for each seat in real processes, which
// are reloaded with edited rules, and killed.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isVerifying, until } from '@paxakos/testing';
import test from 'ava';
import { type Terminal, UserFolder } from './user-folder.ts';

const seatsPerStep = 10;
const steps = isVerifying ? 12 : 4;

function edit(folder: UserFolder, file: string, old: RegExp, replacement: string): void {
  const text = readFileSync(join(folder.path, file), 'utf8');
  if (!old.test(text)) throw new Error(`${file} lacks ${old}`);
  folder.write(file, text.replace(old, replacement));
}

async function deploy(folder: UserFolder, seats: number, holdMs = 600_000): Promise<Terminal> {
  edit(folder, 'tickets.js', /const rules = .*/, `const rules = ${JSON.stringify({ seats, holdMs })};`);
  const office = folder.start('box-office');
  await office.prints(/is open/);
  return office;
}

/** Repeats a call until it has an answer, as a guest would. */
async function isDone(office: Terminal, line: string): Promise<boolean> {
  for (;;) {
    office.type(line);
    const [, answer] = await office.prints(new RegExp(`^${line}: (.*)`), office.lines.length);
    if (answer === 'done' || answer === 'refused') return answer === 'done';
  }
}

const mailsIn = (folder: UserFolder): string[] =>
  [...new Set(readFileSync(join(folder.path, 'mails.txt'), 'utf8').split('\n').slice(0, -1))].sort();

test('H112: the ticket service sells each seat once, and sends each mail, amid edits and SIGKILL', async (t) => {
  const folder = await new UserFolder(t).save('tickets/tickets', 'tickets/box-office');
  folder.write('mails.txt', '');
  // The first process never completes a mail, so it surely dies during one.
  edit(folder, 'box-office.js', /appendFile\(.*/, "new Promise(() => console.log('begins a mail'));");
  let old = await deploy(folder, 1_000);
  t.true((await isDone(old, 'hold 1000 first')) && (await isDone(old, 'buy 1000 first')));
  await old.prints(/begins a mail/);
  await folder.save('tickets/box-office');
  const offices = [old];

  for (let step = 0; step < steps; step += 1) {
    const next = await deploy(folder, (step + 2) * seatsPerStep, 600_000 + step);
    offices.push(next);
    t.false(await isDone(next, `hold ${(step + 2) * seatsPerStep + 1} greedy`), 'the edited rule applies');
    const seats = Array.from({ length: seatsPerStep }, (_, at) => step * seatsPerStep + at + 1);
    await Promise.all(seats.flatMap((seat) => [isDone(old, `hold ${seat} ada`), isDone(next, `hold ${seat} bob`)]));
    // The old process hosts the member, and ends amid these calls. The guests repeat them at the new one.
    const buys = seats.flatMap((seat) => [`buy ${seat} ada`, `buy ${seat} bob`]);
    await Promise.all(buys.slice(0, 6).map((line) => isDone(old, line)));
    for (const line of buys.slice(6)) old.type(line);
    await Promise.all([...buys.map((line) => isDone(next, line)), old.end(step % 2 === 0 ? 'SIGKILL' : 'SIGINT')]);
    old = next;
  }

  // This hold outlives the process that has made it.
  const hasty = await deploy(folder, 1_000, 1_000);
  t.true(await isDone(hasty, 'hold 999 late'));
  await hasty.end('SIGKILL');
  const sold = steps * seatsPerStep + 1;
  const [held = ''] = await old.prints(new RegExp(`^${sold + 1} seats are taken`));
  await old.prints(new RegExp(`^${sold} seats are taken`), old.lines.indexOf(held));
  t.false(await isDone(old, 'buy 999 late'));

  const sales = [...new Set(offices.flatMap(({ lines }) => lines.filter((line) => /^buy .*: done$/.test(line))))];
  t.is(sales.length, sold);
  t.is(new Set(sales.map((line) => line.split(' ')[1])).size, sold);
  await until('all mails', () => mailsIn(folder).length >= sold);
  const expected = sales.map((line) => line.replace(/buy (\d+) (\w+).*/, 'to $2: seat $1 is yours'));
  t.deepEqual(mailsIn(folder), expected.sort());
});
