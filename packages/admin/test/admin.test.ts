// Goal: the decoration checks its options, and works inside the server of an application. Method: real HTTP servers on loopback.
import { text } from 'node:stream/consumers';
import test from 'ava';
import { admin } from '../src/index.ts';
import { ask, bearer, serve, startAlone, token } from './admin-cluster.ts';

test('options: a mistake is refused at once, and no message shows the token', (t) => {
  const mistakes: [unknown, RegExp][] = [
    [true, /^admin is true: pass an object/],
    [{ port: '9100' }, /^admin\.port is "9100": pass an integer from 0 to 65,535/],
    [{ port: 65_536 }, /^admin\.port is 65536/],
    [{ port: 0, host: '0.0.0.0' }, /^admin\.host is "0\.0\.0\.0": .* set admin\.token too/],
    [{ port: 0, host: '::', token: undefined }, /set admin\.token too/],
    [{ port: 0, host: '127.0.0.1.example' }, /set admin\.token too/],
    [{ port: 0, host: '', token }, /^admin\.host is ""/],
    [{ port: 0, host: 'localhost:1' }, /without a scheme or a port/],
    [{ host: 'localhost' }, /set admin\.port too/],
    [{ token: ' ' }, /^admin\.token is empty/],
    [{ token: `${token}\u00e4` }, /^admin\.token cannot be a header/],
    [{ tokn: token }, /^admin\.tokn does not exist: the options are port, host, token/],
    [{ allowedHosts: 'ops' }, /^admin\.allowedHosts is "ops"/],
    [{ allowedHosts: ['*'] }, /^admin\.allowedHosts\[0\] is "\*"/],
    [{ basePath: 'ops' }, /^admin\.basePath is "ops"/],
  ];
  for (const [options, message] of mistakes)
    t.false(t.throws(() => admin(options as never), { code: 'PAXAKOS_INVALID', message }).message.includes(token));
});

test('handler: serves the routes below basePath, and leaves other paths to the application', async (t) => {
  const node = await startAlone(t, { basePath: '/ops/', token: `${token}\n` });
  t.is(node.admin.url, undefined);
  const url = await serve(t, (request, response) => node.admin.handler(request, response, () => response.end('app')));
  t.is((await ask(url, '/ops/api/map/get?map=config&key=k')).status, 200);
  for (const path of ['/ops', '/ops/']) t.regex((await ask(url, path)).text, /^<!doctype html>/);
  for (const path of ['/opsx', '/livez']) t.is((await ask(url, path)).text, 'app');
  await node.stop();
  t.like(await ask(url, '/ops/api/status'), { status: 503, json: { code: 'PAXAKOS_STOPPED' } });
  t.like(await ask(url, '/ops/livez'), { status: 503, text: '[-] running: the node has stopped\n' });
});

test('handler: takes the body from a parser of the application', async (t) => {
  const node = await startAlone(t, { token });
  const url = await serve(t, (request, response) => {
    void text(request).then((body) => node.admin.handler(Object.assign(request, { body: JSON.parse(body) }), response));
  });
  t.is((await ask(url, '/api/map/set', { map: 'config', key: 'key', value: 1 })).status, 200);
  t.is((await node.maps.config.get('key'))?.value, 1);
});

test('fields: a repeated exclude adds up, and any other field must have one value', async (t) => {
  const node = await startAlone(t);
  t.notRegex((await ask(node, '/readyz?exclude=votes&exclude=caughtUp,member')).text, /votes|caughtUp|member/);
  t.like((await ask(node, '/api/can-stop?id=b&id=a')).json, { code: 'PAXAKOS_INVALID' });
});

test('fields: a body in another encoding is refused, and a byte order mark is skipped', async (t) => {
  const node = await startAlone(t);
  const set = (body: Buffer) => fetch(`${node.admin.url}/api/map/set`, { method: 'POST', headers: bearer, body });
  const json = '{"map":"config","key":"key","value":"ä"}';
  t.is((await set(Buffer.from(`\uFEFF${json}`))).status, 200);
  t.is((await set(Buffer.from(json, 'latin1'))).status, 400);
  t.is((await node.maps.config.get('key'))?.value, 'ä');
});

test('fields: an integer that would lose digits is refused, and not stored as another one', async (t) => {
  const node = await startAlone(t);
  const set = async (value: string): Promise<number> => {
    const body = `{"map":"config","key":"key","value":${value}}`;
    return (await fetch(`${node.admin.url}/api/map/set`, { method: 'POST', headers: bearer, body })).status;
  };
  t.is(await set('["9007199254740993",9007199254740992,1152921504606847000,0.12345678901234568]'), 200);
  for (const value of ['9007199254740993', '{"id":[-12345678901234567891]}', '1e999']) t.is(await set(value), 400);
  t.deepEqual((await node.maps.config.get('key'))?.value, ['9007199254740993', 2 ** 53, 2 ** 60, 0.12345678901234568]);
});

test('fields: a token in the query is refused, and not shown', async (t) => {
  const node = await startAlone(t);
  const { status, text } = await ask(node, `/api/status?token=${token}`, undefined, {});
  t.deepEqual([status, text.includes(token)], [401, false]);
  const { json } = await ask(node, `/api/status?token=${token}`);
  t.is(json.message, 'token is no field: send "Authorization: Bearer TOKEN"');
});
