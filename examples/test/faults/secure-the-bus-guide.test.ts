// Goal: the commands and addresses in the guide to securing the bus protect a TCP cluster. Method: run the commands, and start members, a
// client and an impostor with the files that the commands create.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { freePort } from '@paxakos/servers';
import { until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { connect, connectTransport, startNode } from 'paxakos';
import { commandsOf } from '../stock-folder.ts';
import { UserFolder } from './user-folder.ts';

const guide = 'docs/guides/secure-the-bus.md';
const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const maps = { config: true } as const;

/** Runs the commands of a section in a new folder. Resolves to the folder. */
async function createFiles(t: ExecutionContext, heading: string): Promise<string> {
  const { path: cwd, env } = new UserFolder(t);
  const script = (await commandsOf(guide, heading)).map(({ line }) => line.replace(/^npx /, '')).join('\n');
  execFileSync('sh', ['-ec', script], { cwd, env, stdio: 'pipe' });
  return cwd;
}

for (const [heading, parameter] of [
  ['TCP with mutual TLS', 'tlsCa'],
  ['A shared key', 'keyFile'],
] as const)
  test(`secure-the-bus guide, ${heading}: members and a client connect, and a stranger does not`, async (t) => {
    const text = readFileSync(new URL(`../../../../${guide}`, import.meta.url), 'utf8');
    let address = new RegExp(`^tcp:.*\\?${parameter}=.*$`, 'm').exec(text)?.[0] ?? '';
    for (const _ of members) address = address.replace(/10\.0\.0\.\d:7000/, `127.0.0.1:${await freePort()}`);
    const addressOf = (id: string, folder: string): string =>
      address.replaceAll('=a.', `=${id}.`).replaceAll('=', `=${folder}/`);
    const folder = await createFiles(t, heading);
    for (const { id } of members) {
      const node = await startNode({ id, members, maps, storage: false, transport: addressOf(id, folder) });
      t.teardown(async () => void (await node.stop()));
    }
    await using client = await connect({ id: 'worker', members, maps, transport: addressOf('worker', folder) });
    t.is((await client.maps.config.set('limit', 10)).version, 1);

    // The stranger has run the same commands, so only its secrets differ.
    const stranger = await connectTransport(addressOf('worker', await createFiles(t, heading)));
    t.teardown(() => stranger.close());
    let reason: string | undefined;
    stranger.onTrouble?.((trouble) => {
      reason ??= trouble.reason;
    });
    await stranger.open({ id: 'worker' }, () => t.fail('the stranger has received a frame'), 'paxakos');
    stranger.send(members, Uint8Array.of(1));
    await until('the stranger is refused', () => reason !== undefined);
    t.regex(reason ?? '', /certificate|different keys/);
  });
