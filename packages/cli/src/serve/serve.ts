import { createServer } from 'node:http';
import { recoveryAdvice } from '@paxakos/core/internal';
import { IdentityError, isPaxakosError } from 'paxakos';
import { type OutputArguments, print, say } from '../terminal/output.ts';
import type { MemberSettings } from './serve-settings.ts';
import { failureOf, startMember } from './start-member.ts';

/** Runs a member until a signal stops it, or until it fails. */
export async function serve(settings: MemberSettings, given: OutputArguments): Promise<void> {
  const member = await startMember(settings).catch((error: unknown) => {
    if (!isPaxakosError(error, 'PAXAKOS_STOPPED')) throw error;
  });
  if (member === undefined) return;
  const { node, url } = member;
  print(given, { id: node.id, url }, [`${node.id} runs; its status page is ${url}`]);
  if (settings.admin.token === undefined) say('without PAXAKOS_TOKEN, the admin endpoint is read-only');
  await failureOf(member);
  await node.stop().catch(() => {});
  if (node.failure instanceof IdentityError) waitForOperator(node.failure, url, settings);
}

/**
 * After an identity conflict has stopped the node, keeps the process alive with a server that passes `/livez` and fails all other requests. If the
 * process exited, an automatic restart might let the member vote with a cloned or restored directory.
 */
function waitForOperator({ code }: IdentityError, url: string, { id, admin }: MemberSettings): void {
  const remedy = `stop it, and delete nothing. ${recoveryAdvice()}`;
  say(`${id} waits for an operator: ${remedy}`);
  const server = createServer({ requireHostHeader: false }, (request, response) => {
    const isOk = /\/livez\/?(\?|$)/.test(request.url ?? '');
    response.writeHead(isOk ? 200 : 503, { 'content-type': 'application/json' });
    response.end(JSON.stringify({ isOk, code, message: 'the member has an identity conflict', remedy }));
  });
  // Retry until the port is free, because the node's own endpoint may still be closing.
  const listen = (): void => void server.listen(Number(new URL(url).port || 80), admin.host ?? '127.0.0.1');
  server.on('error', () => setTimeout(listen, 100));
  listen();
}
