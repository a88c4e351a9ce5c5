// Goal: a listener leaves the module loader intact, which Node.js breaks after a plain `lstatSync` of a socket.
import { once } from 'node:events';
import { linkSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { listenAt } from '../src/listen-at.ts';

test.serial('after an abandoned Unix socket is replaced, an import through a link loads no second copy', async (t) => {
  const folder = realpathSync(dataFolder(t));
  const load = (name: string): Promise<unknown> => import(pathToFileURL(join(folder, name, 'module.mjs')).href);
  mkdirSync(join(folder, 'real'));
  writeFileSync(join(folder, 'real/module.mjs'), 'export const url = import.meta.url;');
  symlinkSync('real', join(folder, 'link'));
  const first = await load('real');
  const [former, server, path] = [createServer(), createServer(), join(folder, 'left')];
  await once(former.listen(join(folder, 'former')), 'listening');
  linkSync(join(folder, 'former'), path);
  await once(former.close(), 'close');
  await listenAt(server, { path });
  t.teardown(() => void server.close());
  t.is(await load('link'), first);
});
