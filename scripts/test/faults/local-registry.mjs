// A package registry on the loopback interface. It records each request for a name of this project, and keeps it on this machine.
// It redirects all other requests to the registry that npm is configured with.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';

/** Resolves to `{ url, asked, close }`. `asked` lists the requests for names of this project. `own` is a registry of the test that has them. */
export async function localRegistry(own) {
  const upstream = execFileSync('npm', ['config', 'get', 'registry'], { encoding: 'utf8' }).trim().replace(/\/$/, '');
  const asked = [];
  const server = createServer((request, response) => {
    if (!request.url.includes('paxakos')) return response.writeHead(307, { location: upstream + request.url }).end();
    asked.push(request.url);
    if (own === undefined) response.writeHead(404).end();
    else response.writeHead(307, { location: own + request.url }).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${server.address().port}`;
  return { url, asked, close: () => server.close() };
}
