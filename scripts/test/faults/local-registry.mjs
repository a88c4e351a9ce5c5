// A package registry on the loopback interface. It serves the packed packages and nothing else.
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';

/** Package managers distrust a version that is only hours old. */
const published = '2020-01-01T00:00:00.000Z';

/** Serves the `tarballs` of `packPackages`, whose unpacked copies are in `consumer`. Resolves to `{ url, close }`. */
export async function localRegistry(tarballs, consumer) {
  const bodies = new Map();
  const server = createServer((request, response) => {
    const body = bodies.get(decodeURIComponent(request.url));
    const type = typeof body === 'string' ? 'application/json' : 'application/octet-stream';
    response.writeHead(body === undefined ? 404 : 200, { 'content-type': type }).end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${server.address().port}`;
  for (const [name, file] of tarballs) {
    const manifest = JSON.parse(readFileSync(join(consumer, 'node_modules', name, 'package.json'), 'utf8'));
    const { version } = manifest;
    const bytes = readFileSync(file);
    const path = `/${name}/-/${name.split('/').at(-1)}-${version}.tgz`;
    const dist = { tarball: url + path, integrity: `sha512-${createHash('sha512').update(bytes).digest('base64')}` };
    const versions = { [version]: { ...manifest, dist } };
    bodies.set(path, bytes);
    bodies.set(
      `/${name}`,
      JSON.stringify({ name, 'dist-tags': { latest: version }, versions, time: { [version]: published } }),
    );
  }
  return { url, close: () => server.close() };
}
