// Goal: an ordinary spelling of an address means the same as the clean one, and an ambiguous one gets an error without the password.
// Method: tables of spellings.
import test from 'ava';
import { isLoopback } from '../src/host.ts';
import { cleanSecret, readPeerAddress, readServerAddress, serverNameOf } from '../src/index.ts';
import { strayQuotesRemedy } from '../src/login.ts';

const rules = { option: 'address', schemes: ['x', 'x+dir'], parameters: ['keyFile'], remedy: 'write x://' };
const peers = (address: unknown) => readPeerAddress(address, { ...rules, directoryScheme: 'x+dir' });
const servers = (address: unknown) => readServerAddress(address, rules, 7);

test('readPeerAddress: reads every ordinary spelling of a list', (t) => {
  const clean = 'x://a@h:1,b@[::1]:2,c@h:3';
  const spaced = 'x://a@h:1, b@[::1]:2 , c@h:3';
  const typed = [clean, spaced, `"${clean}"\r\n`, `${clean},`, `${clean}/`, 'X://a@h:1,\n  b @ [::1]:2,x://c@h:3'];
  for (const address of [...typed, new URL(clean), new URL(spaced), new URL(clean).href]) {
    const { nodes } = peers(address);
    t.deepEqual(
      ['a', 'b', 'c'].map((id) => nodes?.get(id)),
      ['h:1', '[::1]:2', 'h:3'],
      String(address),
    );
  }
});

test('readPeerAddress: an id keeps its escapes, its letter case, and a space with which a cluster was founded', (t) => {
  t.deepEqual([...(peers('x://%20a%40%2C@h:1,A@h:2, b@h:3').nodes?.keys() ?? [])], [' a@,', 'A', 'b', ' b']);
});

test('readPeerAddress: reads a place to listen, a directory, and parameters in any letter case', (t) => {
  t.deepEqual(peers(' x://0.0.0.0:0?KEYFILE="/a b"\n'), {
    scheme: 'x',
    listen: '0.0.0.0:0',
    parameters: { keyFile: '/a b' },
  });
  for (const address of ['x+dir:///my dir/\r', new URL('x+dir:///my dir')]) t.is(peers(address).directory, '/my dir');
});

test('readServerAddress: reads a password with special characters, as typed or escaped', (t) => {
  for (const password of ['p@ss', 'p#ss', 'a/b+c=', 'a:b', 'a,b', 'pass\n', ' pass ']) {
    for (const written of [password, encodeURIComponent(password)])
      t.like(servers(`x://u:${written}@h,[::1]:2/0?keyFile=/a@b`), {
        user: 'u',
        password,
        servers: [
          { host: 'h', port: 7 },
          { host: '::1', port: 2 },
        ],
        path: '0',
        parameters: { keyFile: '/a@b' },
      });
  }
});

test('readServerAddress: reads a list with spaces, or with a repeated scheme and login', (t) => {
  for (const address of ['x://u:p@g:1, h:2', 'x://u:p@g:1,x://h:2', 'x://u:p@g:1/, x://u:p@h:2/'])
    t.deepEqual(servers(address), servers('x://u:p@g:1,h:2'), address);
});

test('an error names the cause, shows invisible characters, and never contains a password', (t) => {
  const refused: readonly (readonly [typeof peers | typeof servers, unknown, RegExp])[] = [
    [peers, undefined, /^address is undefined: write x:/],
    [peers, 'h:1', /^address is "h:1": write x:/],
    [peers, '\u200bx://a@h:1', /^address is malformed \("\\u200bx:\/\/…"\)/],
    [peers, '"x://a@h:1', /^address is malformed \("\\"x:\/\/…"\)/],
    [peers, 'x://a@h:1\u200b', /^address: host is "h:1\\u200b": write host:port/],
    [peers, 'x://a@h:1 # first', /^address: host is "h:1 # first"/],
    [peers, 'x://a@$HOST:1', /^address: host is "\$HOST:1"/],
    [peers, 'x://a@h:1 b@h:2', /separate the nodes by commas/],
    [peers, 'x://a@h:1;b@h:2', /separate the nodes by commas/],
    [peers, 'x://a@h:1,,b@h:2', /^address: node is "": write x:/],
    [peers, 'x://a@h:1, a@h:2', /^address: node is "a": list each node only once/],
    [peers, 'x://h:1?key=s3cret', /^address: \?key is not supported: use any of keyFile/],
    [peers, 'x://h:1?s3cret', /^address: \?… is not supported/],
    [peers, 'x+dir://~/run', /^address: directory is "~\/run": .*absolute path/],
    [servers, 'y://u:s3cret@h', /^address is malformed \("y:\/\/…"\)/],
    [servers, 'u:s3cret@h', /^address is malformed:/],
    [servers, 'cache.example,ssl=true,password=s3cret', /^address is malformed:/],
    [servers, 'x:/u:s3cret', /^address is malformed:/],
    [servers, 'x://u:s3cret', /^address: server is "u:…": .*# in a password as %23/],
    [servers, 'x://u:s3cret/s3cret', /^address is malformed/],
    [servers, 'x://u:s3cret?s3cret@h', /^address is ambiguous: write \? in a password as %3F/],
    [servers, 'x://u:s3cret%@h', /cannot be decoded: .*% as %25/],
    [servers, 'x://u:s3cret@g,v:s3cret@h', /several logins/],
    [servers, 'x://h:1\u200b', /^address: server is "h:1\\u200b"/],
  ];
  for (const [read, address, message] of refused)
    t.notRegex(t.throws(() => read(address), { code: 'PAXAKOS_INVALID', message }, String(address)).message, /s3cret/);
});

test('cleanSecret: removes only what a file adds, and strayQuotesRemedy names the rest without the secret', (t) => {
  t.deepEqual(['\ufeffpass\r\n', '"pass"\n', ' pass'].map(cleanSecret), ['pass', '"pass"', ' pass']);
  t.is(strayQuotesRemedy({ user: undefined, password: 'pa"ss\n' }), '');
  t.regex(strayQuotesRemedy({ user: 'u', password: '"s3cret"\n' }), /^; the password has quotes around it[a-z, ]+$/);
  t.regex(strayQuotesRemedy({ user: 'u ' }), /the user has white space around it/);
});

test('serverNameOf: returns a name without its final dot, and nothing for an IP address', (t) => {
  t.deepEqual(['bus.example.', '1a', '10.0.0.1', '::1'].map(serverNameOf), ['bus.example', '1a', undefined, undefined]);
});

test('isLoopback: is true only for addresses that no other machine reaches', (t) => {
  for (const ip of ['127.0.0.1', '127.8.9.1', '::1', '::ffff:127.0.0.1']) t.true(isLoopback(ip), ip);
  for (const ip of ['0.0.0.0', '::', '10.127.0.1', '::11']) t.false(isLoopback(ip), ip);
});
