// Goal: a deployment can find out that the former code could not host, before it stops anything. Method: `check` and `status` run beside
// replicas of this process.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { startReplica } from 'paxakos';
import { ran } from '../run-command.ts';

test('H106: check refuses a rollback once the new type is used, and status names the unfit process', async (t) => {
  const folder = dataFolder(t);
  const storage = join(folder, 'data');
  const moduleWith = (name: string, handlers: string): string => {
    const text = `import { applyWith, defineMember } from '${import.meta.resolve('paxakos')}';
      const create = () => ({ apply: applyWith({ ${handlers} }), freeze: () => 0 });
      export const member = defineMember({ state: { create, thaw: create } });`;
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const [former, newer] = [moduleWith('1.mjs', 'pay() {}'), moduleWith('2.mjs', 'pay() {}, fee() {}')];
  const start = async (member: string) => {
    const replica = await startReplica({ storage, member, logger: false });
    t.teardown(() => replica.stop());
    return replica;
  };
  const check = () => ran(t, ['check', '--data', storage, '--member', former]);
  const host = await start(newer);
  await host.append({ id: '1', type: 'pay' });
  t.like(await check(), { code: 0 });
  await host.append({ id: '2', type: 'fee' });
  const { code, err, out } = await check();
  t.is(code, 1);
  t.regex(out + err, /"fee"/);
  await start(former);
  t.regex((await ran(t, ['status', '--data', storage])).out, /unfit: lacks the type "fee"/);
});
