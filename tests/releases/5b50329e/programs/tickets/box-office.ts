// Run this in several terminals. Type `hold 7 ada`, and then `buy 7 ada`.
import { appendFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { startTickets } from './tickets.ts';

const sendMail = (order: string, text: string) => appendFile('mails.txt', `to ${order}: ${text}\n`);
const tickets = await startTickets('ticket-data', sendMail);

async function answer(line: string): Promise<string> {
  const [call, seat, order] = line.split(' ');
  if ((call !== 'hold' && call !== 'buy') || !seat || !order) return 'type hold or buy, a seat, and an order';
  return await tickets[call](seat, order).then((isDone) => (isDone ? 'done' : 'refused'), String);
}

createInterface(process.stdin).on('line', (line) => void answer(line).then((text) => console.log(`${line}: ${text}`)));
console.log('the box office is open');
for await (const { value = 0 } of tickets.watchTaken()) console.log(`${value} seats are taken`);
