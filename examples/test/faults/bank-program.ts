// A service of the test of the bank under pm2. It runs in a folder of the test, beside the release of `bank.js` that is deployed there.
import { appendFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { pathToFileURL } from 'node:url';
import { startReplica } from 'paxakos';

const { EVENTS = '', OPTIONS = '', PORT = '' } = process.env;
const note = (type: string, value: unknown = ''): void =>
  appendFileSync(EVENTS, `${JSON.stringify({ type, pid: process.pid, value })}\n`);
note('starts', PORT);

const server = createServer();
const drain = (): Promise<void> => new Promise((resolve) => server.close(() => resolve()));
const warn = (_: object, line: string): void => note('log', line);
const replica = await startReplica({
  ...(JSON.parse(OPTIONS) as { storage: string }),
  member: pathToFileURL('bank.mjs'),
  logger: { warn, error: warn },
  stopOnSignals: { drain },
});

const routes: Readonly<Record<string, (argument: string) => unknown>> = {
  append: (entry) =>
    replica.append(JSON.parse(entry)).then(
      () => 'done',
      ({ code, effect }) => `${code} ${effect}`,
    ),
  query: (name) => replica.query(name),
  health: () => replica.health(),
};
server.on('request', ({ url = '' }, response) => {
  const [, route = '', argument = ''] = url.split('/');
  Promise.resolve(routes[route]?.(decodeURIComponent(argument))).then(
    (answer) => response.end(JSON.stringify(answer)),
    (error: unknown) => response.writeHead(500).end(String(error)),
  );
});
server.listen(Number(PORT), '127.0.0.1', () => {
  note('ready', PORT);
  process.send?.('ready');
});
