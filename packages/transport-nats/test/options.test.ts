import { InvalidError } from '@paxakos/core/contracts';
import test, { type ExecutionContext } from 'ava';
import { type NatsTransportOptions, natsTransport } from '../src/index.ts';

function refuses(t: ExecutionContext, options: unknown, says: RegExp): void {
  const error = t.throws(() => natsTransport(options as NatsTransportOptions), { instanceOf: InvalidError });
  t.regex(error?.message ?? '', says);
  t.notRegex(error?.message ?? '', /secret/);
}

test('natsTransport: the error for an invalid number or prefix names the option, its value and the remedy', (t) => {
  for (const name of ['frameBytesMax', 'queueBytesMax', 'openMsMax']) {
    for (const value of [0, -1, 1.5, Number.NaN, '7', 2 ** 31]) {
      refuses(t, { [name]: value }, new RegExp(`${name}.*${value}.*pass an integer from 1`));
    }
  }
  for (const prefix of ['', 'a b', 'a.', '.a', 'a..b', 'a.*', '>', 'ä', 7, 'a'.repeat(256)]) {
    refuses(t, { prefix }, /prefix.*pass words of letters, digits, - and _/);
  }
  for (const prefix of ['a', 'a.b-c_d.9', 'a'.repeat(255)]) t.notThrows(() => natsTransport({ prefix }));
});

test('natsTransport: refuses addresses that are empty, contain a password or have a scheme other than nats', (t) => {
  for (const servers of ['', [], [''], 7, null, ['nats://a', 'ws://b'], 'http://a']) {
    refuses(t, { servers }, /servers.*pass an address such as nats:/);
  }
  for (const servers of ['nats://a:1/staging', 'a?token=secret'])
    refuses(t, { servers }, /^servers has a path or parameters/);
  refuses(t, { servers: 'tls://a' }, /servers.*tls:\/\/a.*write nats:\/\/, and set tls/);
  refuses(
    t,
    { servers: 'nats://user:secret@a' },
    /servers.*remove the login, and set the options user and pass, or the option token/,
  );
  for (const servers of ['a', 'a:1', 'nats://a', ['nats://a:1', '[::1]:4222']])
    t.notThrows(() => natsTransport({ servers }));
});

test('natsTransport: refuses unknown options and waitOnFirstConnect, and names them in the error', (t) => {
  refuses(t, { prefx: 'secret' }, /^prefx is not an option: see the README/);
  refuses(t, { waitOnFirstConnect: true }, /^waitOnFirstConnect is not an option/);
  refuses(t, { toString: 1 }, /^toString is not an option/);
});

test('natsTransport: refuses an invalid connection, or a connection combined with client options', (t) => {
  for (const connection of [null, 7, {}, { publish() {} }])
    refuses(t, { connection }, /^connection is not a NATS connection: pass a connection from connect\(\)/);
  const names = ['publish', 'subscribe', 'flush', 'status', 'isClosed', 'closed', 'close'];
  const connection = Object.fromEntries(names.map((name) => [name, () => {}]));
  refuses(t, { connection, pass: 'secret' }, /^pass cannot be combined with connection/);
  t.notThrows(() => natsTransport({ connection, prefix: 'a' } as unknown as NatsTransportOptions));
});
