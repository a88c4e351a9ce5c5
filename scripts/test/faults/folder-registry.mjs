// A registry on loopback that serves the tarballs of a folder, and nothing else.
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { listSync } from 'tar';

function manifestIn(file) {
  let text;
  listSync({ file, onEntry: (entry) => (text = entry.text()) }, ['package/package.json']);
  return JSON.parse(text);
}

/** Resolves to the address of the registry, which runs until the end of the test. */
export async function serveFolder(t, folder) {
  const server = createServer().listen(0, '127.0.0.1');
  t.teardown(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${server.address().port}`;
  const manifests = readdirSync(folder).map((file) => ({
    ...manifestIn(join(folder, file)),
    dist: { tarball: `${url}/${file}` },
  }));
  server.on('request', (request, response) => {
    const name = decodeURIComponent(request.url.slice(1));
    if (name.endsWith('.tgz')) return response.end(readFileSync(join(folder, name)));
    const versions = manifests.filter((each) => each.name === name).map((each) => [each.version, each]);
    response.writeHead(versions.length === 0 ? 404 : 200, { 'content-type': 'application/json' });
    response.end(JSON.stringify({ name, versions: Object.fromEntries(versions) }));
  });
  return url;
}
