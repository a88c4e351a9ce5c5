import { createServer } from 'node:http';
import { startShop } from './shop.ts';

const server = createServer();
// On a signal, the open requests end first, while all calls still work.
const drain = () => new Promise((resolve) => server.close(resolve));
const shop = await startShop('.', '0 3 * * *', { drain });
// A failure, such as a damaged directory, is permanent. The supervisor should see it.
shop.replica.on('failure', () => process.exit(1));

type Answer = [status: number, text: string];

async function route(request: string): Promise<Answer> {
  if (request === 'POST /book') return (await shop.book(1)) ? [200, 'booked'] : [409, 'sold out'];
  if (request === 'POST /report') return [200, await shop.writeReport()];
  return [404, 'not found'];
}

server.on('request', ({ method, url }, response) => {
  // A connection that stays open would keep the drain from ending.
  const answer = ([status, text]: Answer) =>
    response.writeHead(status, server.listening ? {} : { connection: 'close' }).end(`${text}\n`);
  route(`${method} ${url}`).then(answer, (error) => answer([503, String(error)]));
});
server.listen(3000, () => process.send?.('ready'));
