import { rm } from 'node:fs/promises';
import { isPaxakosError } from '@paxakos/core/contracts';
import { certificates, redisServer } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { type RedisTransportOptions, redisTransport, transportFromUrl } from '../src/index.ts';
import { ServerSelector } from '../src/server-selector.ts';

const mebibyte = 1024 * 1024;

function refusal(t: ExecutionContext, make: () => unknown): string {
  const error = t.throws(make);
  t.true(isPaxakosError(error, 'PAXAKOS_INVALID'), String(error));
  t.notRegex(error.message, /s3cret/);
  return error.message;
}

test('redisTransport: the error for an invalid option names the option and the remedy', (t) => {
  const told = (options: object) => refusal(t, () => redisTransport(options as RedisTransportOptions));
  t.regex(told({ pasword: 's3cret' }), /^pasword is not an option: the options are url, username/);
  t.regex(told({ url: 'http://u:s3cret@h' }), /^url is malformed \("http:\/\/…"\): write redis:\/\//);
  t.regex(told({ url: 7 }), /^url is /);
  t.regex(told({ url: 'redis://h:99999' }), /^url: server is "h:99999": write host:port/);
  t.regex(told({ url: 'redis://h:0' }), /^url: server is "h:0"/);
  t.regex(told({ url: 'redis://u:s3cret' }), /^url: server is "u:…"/);
  t.regex(told({ url: 'redis://u:s3cret,h' }), /^url: server is "u:…"/);
  t.regex(told({ url: 'redis://s3cret@h' }), /^url: user has no password: write user:password@/);
  t.regex(told({ url: 'redis://u:s3cret%@h' }), /^url: user and password cannot be decoded: write special/);
  t.regex(told({ url: 'redis://h1,h2' }), /^url contains several hosts: write one host, or redis\+cluster/);
  t.regex(told({ url: 'redis://h?prefix=x' }), /^url: \?prefix is not supported: remove the \?/);
  t.regex(told({ password: 1 }), /^password is not a string: pass a string/);
  t.regex(told({ passwordFile: 1 }), /^passwordFile is 1: pass the path of a file/);
  t.regex(told({ password: 's3cret', passwordFile: '/x' }), /^passwordFile cannot be combined with password/);
  t.regex(told({ tls: { key: 's3cret', keyFile: '/x' } }), /^tls\.keyFile cannot be combined with tls\.key/);
  t.regex(told({ tls: true }), /^tls is not an object: pass TLS options/);
  t.regex(told({ protocol: 4 }), /^protocol is 4: pass 2 or 3/);
  t.regex(told({ prefix: 'a b' }), /^prefix is "a b": pass letters/);
  t.regex(told({ prefix: '{a}' }), /^prefix/);
  t.regex(told({ frameBytesMax: 512 * mebibyte }), /^frameBytesMax is \d+: pass an integer from 1 to 536,869,888/);
  t.regex(told({ queueBytesMax: 0 }), /^queueBytesMax/);
  t.regex(told({ queueBytesMax: 1_024 }), /^queueBytesMax is 1024: pass at least frameBytesMax, 65536/);
  t.regex(told({ openMsMax: 0.5 }), /^openMsMax/);
  t.regex(told({ client: {} }), /^client is not an ioredis client: pass a Redis or a Cluster/);
  const client = { status: 'wait', options: {} };
  t.regex(told({ client, password: 's3cret' }), /^password cannot be combined with client/);
  t.is(redisTransport({ frameBytesMax: 64 * mebibyte }).frameBytesMax, 64 * mebibyte);
  t.is(redisTransport().frameBytesMax, 64 * 1_024);
});

test('transportFromUrl: the error for an invalid address names the faulty part', (t) => {
  const told = (url: string) => refusal(t, () => transportFromUrl(url));
  t.regex(told('redis://u:s3cret@'), /^address is malformed .*: write redis:\/\//);
  t.regex(told('redis:h'), /^address is /);
  t.regex(told('redis://[::1:7'), /^address: server is .*IPv6 address in brackets/);
  t.regex(told('redis://h/db'), /^address is /);
  t.regex(told('redis://h?prefx=x'), /^address: \?prefx is not supported: use any of prefix, protocol, ca/);
  t.regex(told('redis://h?protocol=1'), /^address: \?protocol is "1": write 2 or 3/);
  t.regex(told('redis://h?ca=/x'), /^address: \?ca is "\/x": use it with rediss:\/\//);
  t.regex(told('rediss://h?ca=/no/such.pem'), /^address: \?ca is "\/no\/such.pem", which cannot be read \(ENOENT\)/);
  t.regex(told('redis://h?prefix=a%20b'), /^prefix is "a b"/);
});

test('H128: a database number or a keyPrefix, which keep no channels apart, is refused, and the error names prefix', (t) => {
  for (const url of ['redis://h/1', 'rediss://:s3cret@h:1/15', 'redis+cluster://g,h/2']) {
    for (const make of [() => redisTransport({ url }), () => transportFromUrl(`${url}?prefix=x`)])
      t.regex(refusal(t, make), /names the database (\d+), .*: remove \/\1\. .*its own prefix/);
  }
  for (const options of [{ db: 1 }, { keyPrefix: 'staging:' }]) {
    const client = { isCluster: false, status: 'wait', options };
    t.regex(
      refusal(t, () => redisTransport({ client })),
      /^client .*pass the option prefix/,
    );
    t.notThrows(() => redisTransport({ client, prefix: 'staging' }));
  }
});

test('H128 transportFromUrl: refuses a part of the address that another part would override', (t) => {
  const told = (url: string) => refusal(t, () => transportFromUrl(url));
  t.regex(told('redis://h?prefix=a&PREFIX=b'), /^address: \?prefix has several values/);
  t.regex(told('redis://u:s3cret@h?passwordFile=/x'), /passwordFile cannot be combined with a password/);
});

test('transportFromUrl: names the equivalent of a connection string of Azure, without its password', (t) => {
  for (const rest of ['password=s3cret=,ssl=True,abortConnect=False', 'ssl=True, password=s3cret+/@='])
    for (const scheme of ['rediss', 'rediss+cluster'])
      t.regex(
        refusal(t, () => transportFromUrl(`${scheme}://x.redis.cache.windows.net:6380,${rest}`)),
        /Azure.*write rediss:\/\/:PASSWORD@host:port/,
      );
});

test('transportFromUrl: accepts every form of address', (t) => {
  for (const url of [
    'redis://h',
    'redis://:p@h:1/0',
    'redis://u:p%40%3A@[::1]:65535?prefix=a:b',
    'rediss://h/',
    'redis+cluster://h1:1,h2:2,[::1]:3?protocol=2',
    'rediss+cluster://u:p@h1',
  ]) {
    t.notThrows(() => transportFromUrl(url), url);
  }
});

test('transportFromUrl: the transport uses the password, certificate authority, prefix and protocol in the address', async (t) => {
  const certs = await certificates();
  t.teardown(() => rm(certs.folder, { recursive: true, force: true }));
  await using server = await redisServer({ tls: certs, args: ['--requirepass', 'p@:/?%'] });
  const url = `rediss://:${encodeURIComponent('p@:/?%')}@127.0.0.1:${server.port}/0?ca=${certs.certificateFile}`;
  const frames: string[] = [];
  await using a = transportFromUrl(`${url}&prefix=x&protocol=2`);
  await using b = redisTransport({
    url: server.url,
    username: 'default',
    password: 'p@:/?%',
    tls: { ca: certs.certificate },
    prefix: 'x',
  });
  await a.open({ id: 'a' }, () => {}, 'main');
  await b.open({ id: 'b' }, (frame) => frames.push(Buffer.from(frame).toString()), 'main');
  a.send([{ id: 'b' }], Buffer.from('hello'));
  while (frames.length === 0) await new Promise((resolve) => setTimeout(resolve, 5));
  t.deepEqual(frames, ['hello']);
});

test('ServerSelector: follows redirects through the natMap, and otherwise tries each server in turn', (t) => {
  const moved = (text: string) => Object.assign(new Error(text), { name: 'ReplyError' });
  const one = { host: 'one', port: 1 };
  const two = { host: 'two', port: 2 };
  const selector = new ServerSelector([one, two], { 'inner:9': { host: 'outer', port: 99 } });
  t.false(selector.followRedirect(moved('CLUSTERDOWN')));
  t.deepEqual(selector.current, one);
  t.true(selector.followRedirect(moved('MOVED 12 two:2')));
  t.deepEqual(selector.current, two);
  t.true(selector.followRedirect(moved('MOVED 12 :7')));
  t.deepEqual(selector.current, { host: 'two', port: 7 });
  t.true(selector.followRedirect(moved('MOVED 12 inner:9')));
  t.deepEqual(selector.current, { host: 'outer', port: 99 });
  t.true(selector.followRedirect(moved('MOVED 12 ::1:6379')));
  t.deepEqual(selector.current, { host: '::1', port: 6379 });
  const seen = Array.from({ length: 5 }, () => {
    selector.next();
    return selector.current.port;
  });
  t.deepEqual(seen, [1, 2, 7, 99, 6379]);
});
