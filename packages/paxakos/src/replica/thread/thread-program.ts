// The bootstrap code of the member's thread. A member module must behave there exactly as on the main thread. So this code copies the
// process's context, and throws if that is not possible. The member then runs on the main thread instead.
// The code is a string, like that of the file I/O threads, so that no bundler rewrites it: webpack drops calls of `createRequire`.

/** The source of a function that applies the TLS, DNS and socket defaults from `connectionDefaults` on the thread. */
const setDefaults = `({ tls, authorities, order, hasFamilies, familyMs }) => {
  Object.assign(require('node:tls'), tls);
  // Set the CA certificates only if they differ. With --use-openssl-ca, both lists lack the real ones, which the call would remove.
  if (authorities !== undefined && String(authorities) !== String(require('node:tls').getCACertificates()))
    require('node:tls').setDefaultCACertificates(authorities);
  if (order !== undefined) require('node:dns').setDefaultResultOrder(order);
  if (hasFamilies !== undefined) require('node:net').setDefaultAutoSelectFamily(hasFamilies);
  if (familyMs !== undefined) require('node:net').setDefaultAutoSelectFamilyAttemptTimeout(familyMs);
}`;

/**
 * The source of a function that gives the thread the arguments, the flags and the environment of a `ProcessContext`. The thread is already running
 * by then, so setting the flags and `NODE_OPTIONS` does not load any monitoring agent.
 */
const enter = `({ argv, execArgv, env }) => {
  process.argv.splice(0, Infinity, ...argv);
  process.execArgv = execArgv;
  for (const name of Object.keys(process.env)) delete process.env[name];
  Object.assign(process.env, env);
}`;

/**
 * The source of a function that watches the globals in `names` which the thread lacks. That function calls `onMiss` at the first access to each of
 * them, and returns a function that stops watching.
 */
const watchGlobals = `(names, onMiss) => {
  const lacking = new Set(names.filter((name) => !(name in globalThis)));
  if (lacking.size === 0) return () => {};
  const base = Object.getPrototypeOf(globalThis);
  const noting = (look) => (target, name, ...rest) => {
    if (lacking.delete(name)) onMiss(name);
    return look(target, name, ...rest);
  };
  Reflect.setPrototypeOf(globalThis, new Proxy(base, { get: noting(Reflect.get), has: noting(Reflect.has) }));
  return () => Reflect.setPrototypeOf(globalThis, base);
}`;

/**
 * The source of a function that returns a file which the thread has loaded, and which was written after `since`. It uses the inspector, because
 * nothing else can list the loaded ES modules.
 */
const changedFile = `(url, since) => {
  const urls = [url];
  if (process.features.inspector && !process.versions.bun && !process.versions.deno) {
    const session = new (require('node:inspector').Session)();
    session.connect();
    session.on('Debugger.scriptParsed', ({ params }) => urls.push(params.url));
    session.post('Debugger.enable');
    session.disconnect();
  }
  const files = urls.filter((each) => each.startsWith('file:')).map((each) => require('node:url').fileURLToPath(each));
  return [...files, ...Object.keys(require.cache)].find((file) => {
    // Skip this library. The main thread loads it lazily, so falling back to it could mix two releases, or cache a failure during npm ci.
    if (/node_modules[/]@?paxakos[/]/.test(file)) return false;
    const stats = require('node:fs').statSync(file, { throwIfNoEntry: false });
    // Combine the timestamps: an unpacked file keeps the old mtime from its archive, and chown changes ctime without changing the content.
    return stats && Math.floor(Math.min(stats.ctimeMs, Math.max(stats.mtimeMs, stats.birthtimeMs))) > since;
  });
}`;

/**
 * The source of a function that registers the TypeScript loader tsx on the thread, because tsx registers itself only on the main thread. It imports
 * the `.mjs` copy of `tsx/esm/api`, because the CommonJS copy does not find its hooks.
 */
const registerTsx = `async (from) => {
  const requireTsx = require('node:module').createRequire(from);
  requireTsx('tsx/cjs/api').register();
  const api = requireTsx.resolve('tsx/esm/api').replace(/[.]cjs$/, '.mjs');
  (await import(require('node:url').pathToFileURL(api).href)).register();
}`;

/**
 * The source of a function that imports the member module on the thread, and resolves to its definition. During the import, the thread has the
 * arguments and the environment that the main thread had at its own import (`atLoad`). Afterwards, it has the present ones (`now`).
 */
const loadDefinition = `async ({ url, tsxFrom, atLoad, unchangedSince, mainModule }, now) => {
  const refuse = (reason) => {
    throw Object.assign(new Error(reason), { code: 'UNLIKE_PROCESS' });
  };
  if (atLoad.cwd !== now.cwd)
    refuse('the working directory has changed since the member module was loaded; call process.chdir() before startReplica()');
  if (tsxFrom !== undefined) await (${registerTsx})(tsxFrom);
  enter(atLoad);
  if (mainModule !== undefined) process.mainModule = mainModule;
  // A worker with eval: true has these globals. Remove them, or a library would conclude that it runs as CommonJS.
  for (const name of ['require', 'module', 'exports', '__filename', '__dirname'])
    if (!atLoad.globals.includes(name)) delete globalThis[name];
  const missed = [];
  const unwatch = watchGlobals(atLoad.globals, (name) => missed.push(name));
  const module = await import(url);
  unwatch();
  // In a bundle, the client library of a broker needs a global require.
  globalThis.require ??= require;
  enter(now);

  // A missed global does not count if it exists by now, because a library may test for a global and then create it.
  const isLacking = (name) => !Object.hasOwn(globalThis, name);
  const lacks = (name) => 'the member module reads the global ' + name + ', which its thread lacks; let the module import the code that sets it';
  if (missed.some(isLacking)) refuse(lacks(missed.find(isLacking)));
  const warn = (name) => parentPort.postMessage({ type: 'log', level: 'warn', message: lacks(name), details: { code: 'threadGlobal' } });
  watchGlobals(now.globals, (name) => queueMicrotask(() => isLacking(name) && warn(name)));
  const changed = unchangedSince && (${changedFile})(url, unchangedSince);
  if (changed) refuse(changed + ' has changed since this process loaded the member module; restart the process');
  return [module.member, module.default?.member, module.default].find((each) => each?.[definedKey]);
}`;

/**
 * The source that the member's thread evaluates. It loads the member module, and calls `runThread` from the copy of paxakos that this
 * module uses, so a bundle of the module is self-contained. Without a member module, `runThread` is resolved from this package, which
 * under Jest yields the CommonJS copy.
 */
export const threadProgram: string = `(async (require) => {
  const { parentPort, setEnvironmentData, workerData } = require('node:worker_threads');
  const { from, version, task, now, isUntracked, defaults, memberModule, schemaPort } = workerData;
  const [enter, watchGlobals, definedKey] = [${enter}, ${watchGlobals}, Symbol.for('paxakos.member')];
  setEnvironmentData('paxakos.hasMemberModule', memberModule !== undefined);
  setEnvironmentData('paxakos.untracked', isUntracked);
  process.argv = [...now.argv];
  (${setDefaults})(defaults);
  const ownUrl = () => require('node:url').pathToFileURL(require('node:module').createRequire(from).resolve('paxakos/internal/replica-thread')).href;
  const definition = memberModule && (await (${loadDefinition})(memberModule, now));
  const program = memberModule ? definition[definedKey] : await import(ownUrl());
  await (program.runThread ?? program.default.runThread)(version, task, { definition, schemaPort });
})(require);`;
