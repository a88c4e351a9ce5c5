// Goal: no command prints a secret. Method: put one wherever people misplace it, with a member that does not run.
import { freePort } from '@paxakos/servers';
import test from 'ava';
import { ran } from '../run-command.ts';

test('commands: show no token and no password, wherever it was typed', async (t) => {
  const host = `127.0.0.1:${await freePort()}`;
  const env = { PAXAKOS_URL: `http://user:s3cret@${host}/?token=s3cret`, PAXAKOS_TOKEN: 'the-s3cret' };
  const lines = [
    'status',
    'ready --json',
    'locks run job --json -- true',
    'status the-s3cret',
    'status --token -s3cret',
    'status --token-file s3cret',
    'status --tokn=s3cret',
    'status -ts3cret',
    'status --timeout --token=s3cret',
    `status --url user:s3cret@${host}`,
    `status --url ${host}?token=s3cret`,
    `serve --id a --members user:s3cret@${host}`,
  ];
  for (const line of lines) {
    const { code, out, err } = await ran(t, line.split(' '), { env });
    t.true(code !== 0 && err !== '', line);
    t.notRegex(out + err, /s3cret/, line);
  }
});
