import { applyWith, type LogEntry, startNode } from 'paxakos';

const transport = process.env['PAXAKOS_BUS'] ?? 'tcp://a@127.0.0.1:7201,b@127.0.0.1:7202,c@127.0.0.1:7203';
const options = { members: ['a', 'b', 'c'], transport, state: { create: seats, thaw: seats } };
const start = (id: string) => startNode({ ...options, id, storage: `seat-data/${id}` });
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

const commit = await a.append({ id: crypto.randomUUID(), type: 'book', count: 60 });
const free = await b.read((state) => state.freeze(), { consistency: 'linearizable' });
console.log(`booked on a: ${await commit.applied()}, free on b: ${free}`);
await Promise.all([a.stop(), b.stop(), c.stop()]);

// An entry of the log has a type, fields, and an outcome that its sender receives.
type Book = LogEntry<'book', { count: number }, boolean>;

// Every member applies the same entries in the same order, so no seat is sold twice.
function seats(free = 100) {
  const book = ({ count }: Book) => {
    if (count > free) return false;
    free -= count;
    return true;
  };
  return { apply: applyWith<Book>({ book }), freeze: () => free };
}
