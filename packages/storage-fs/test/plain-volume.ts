import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { Server } from 'node:net';
import { fileThreads } from '../src/files/file-threads.ts';

/** Makes every hard link and every socket of this process fail with `code`. Returns a function that undoes this. */
export function refuseLinksAndSockets(code: string): () => void {
  const { link } = fs.promises;
  const listen = Reflect.get(Server.prototype, 'listen');
  const refusal = Object.assign(new Error(code), { code });
  // A thread has its own `node:fs`.
  const { usesPool } = fileThreads;
  fileThreads.usesPool = true;
  fs.promises.link = () => Promise.reject(refusal);
  Server.prototype.listen = function (this: Server) {
    process.nextTick(() => this.emit('error', refusal));
    return this;
  };
  syncBuiltinESMExports();
  return () => {
    fileThreads.usesPool = usesPool;
    fs.promises.link = link;
    Server.prototype.listen = listen;
    syncBuiltinESMExports();
  };
}
