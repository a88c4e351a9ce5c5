// Goal: the page works behind basic authentication, and tells a foreign answer from a silent node. Method: headless Chromium reaches a node
// through a real nginx, through Express, and through a server that answers in the place of the node.
import { readFileSync, writeFileSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import { join } from 'node:path';
import { launchBrowser, openPage, type Page } from '@paxakos/browser';
import { freePort, ServerProcess } from '@paxakos/servers';
import { dataFolder, isVerifying, livenessMs } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import express from 'express';
import { type AdminMember, serve, startAlone, token } from '../admin-cluster.ts';
import { see } from './page-helpers.ts';

const httpCredentials = { username: 'ada', password: 'lovelace' };
const browser = await launchBrowser();
test.after.always(() => browser.close());

/** `promptCount` counts the requests without the password. For each of them, a browser asks its user. */
type Proxy = (t: ExecutionContext, node: AdminMember) => Promise<{ url: string; promptCount: () => number }>;

/** The `location` is that of the guide. */
const behindNginx: Proxy = async (t, node) => {
  const [folder, port] = [dataFolder(t), await freePort()];
  const temporaryPaths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path tmp;`);
  const config = `daemon off; master_process off; pid pid; error_log stderr notice; events {}
    http {
      ${temporaryPaths.join(' ')}
      log_format users $remote_user;
      access_log users users;
      server {
        listen 127.0.0.1:${port};
        location /ops/ {
          auth_basic "Operators";
          auth_basic_user_file passwords;
          proxy_pass ${node.admin.url}/;
          proxy_set_header Host $http_host;
          proxy_set_header X-Forwarded-For $remote_addr;
        }
      }
    }`;
  writeFileSync(join(folder, 'nginx.conf'), config);
  writeFileSync(join(folder, 'passwords'), 'ada:{PLAIN}lovelace\n');
  const args = ['-p', folder, '-c', join(folder, 'nginx.conf')];
  const nginx = new ServerProcess({ command: 'nginx', args, ready: /nginx\/\d/ });
  t.teardown(() => nginx.kill());
  await nginx.start();
  const promptCount = () => readFileSync(join(folder, 'users'), 'utf8').match(/^-$/gm)?.length ?? 0;
  return { url: `http://127.0.0.1:${port}/ops/`, promptCount };
};

const behindExpress: Proxy = async (t, node) => {
  let promptCount = 0;
  const app = express().use((request, response, next) => {
    request.headers['x-forwarded-for'] = '192.0.2.1';
    if (request.headers.authorization === `Basic ${btoa('ada:lovelace')}`) return next();
    promptCount += 1;
    response.status(401).set('www-authenticate', 'Basic realm="Operators"').json({ message: 'who are you?' });
  });
  return { url: `${await serve(t, app.use('/ops', node.admin.handler))}/ops/`, promptCount: () => promptCount };
};

async function open(t: ExecutionContext, url: string): Promise<Page> {
  const { page } = await openPage(browser, url, { httpCredentials });
  t.teardown(() => page.close());
  page.setDefaultTimeout(livenessMs);
  return page;
}

async function unlock(page: Page, text = token): Promise<void> {
  await page.fill('#token', text);
  await page.getByRole('button', { name: 'Unlock' }).click();
}

async function startEdit(page: Page, text: string): Promise<() => Promise<void>> {
  await page.getByRole('link', { name: 'config' }).click();
  await page.getByRole('button', { name: 'Edit the key "mode"' }).click();
  await page.getByRole('textbox').fill(text);
  return () => page.getByRole('button', { name: 'Save' }).click();
}

for (const [name, proxy] of Object.entries({ Express: behindExpress, ...(isVerifying && { nginx: behindNginx }) }))
  test.serial(`page: edits a key behind the basic authentication of ${name}, which asks only once`, async (t) => {
    const node = await startAlone(t, { port: 0, token });
    await node.maps.config.set('mode', 'test');
    const { promptCount, url } = await proxy(t, node);
    const page = await open(t, url);
    await see(page, '#notice', 'Enter the admin token');
    await unlock(page, 'wrong');
    await see(page, '#wrong', 'wrong token');
    await unlock(page);
    await (await startEdit(page, '"live"'))();
    await see(page, '#toast', 'is saved');
    t.like(await node.maps.config.get('mode'), { value: 'live' });
    t.is(promptCount(), 1);
  });

test.serial('page: shows the status of a foreign answer, keeps its token, and reports no success', async (t) => {
  const node = await startAlone(t, { token });
  await node.maps.config.set('mode', 'test');
  let foreign: RequestListener | undefined;
  const url = await serve(t, (request, response) => (foreign ?? node.admin.handler)(request, response));
  const page = await open(t, url);
  await unlock(page);
  const save = await startEdit(page, '"live"');
  for (const [status, body, headers, text] of [
    [502, '<h1>Bad Gateway</h1>', {}, /status 502.*another member/],
    [401, '{"message":"<b>no</b>"}', {}, /status 401.*sign in/],
    [200, '<h1>Sign in</h1>', {}, /status 200/],
    [302, '', { location: 'http://127.0.0.1:1/login' }, /a redirect.*sign in/],
  ] as const) {
    foreign = (_, response) => void response.writeHead(status, headers).end(body);
    await save();
    await see(page, 'dialog .alert', text);
    await see(page, '#notice', text);
  }
  foreign = undefined;
  await save();
  await see(page, '#toast', 'is saved');
  t.like(await node.maps.config.get('mode'), { value: 'live' });
});

test.serial('page: works if a proxy drops the header of its token', async (t) => {
  const node = await startAlone(t, { token });
  await node.maps.config.set('mode', 'test');
  const url = await serve(t, (request, response) => {
    delete request.headers['paxakos-token'];
    node.admin.handler(request, response);
  });
  const page = await open(t, url);
  await unlock(page, 'wrong');
  await see(page, '#wrong', 'wrong token');
  await unlock(page);
  await page.getByRole('link', { name: 'config' }).click();
  await page.getByRole('button', { name: 'Delete the key "mode"' }).click();
  await page.getByRole('button', { name: 'Delete the key', exact: true }).click();
  await see(page, '#toast', 'is deleted');
  t.is(await node.maps.config.get('mode'), undefined);
});
