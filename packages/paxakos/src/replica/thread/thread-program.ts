// The first code of the member's thread. A member module must compute there what it computes in its process, so the thread imitates that
// process, and throws where it cannot. The member then runs on the main thread.
// This is text, like the program of the threads for files, so that no bundler rewrites it: webpack drops a call of `createRequire`.

/** Applies `connectionDefaults`. */
const setDefaults = `({ tls, authorities, order, hasFamilies, familyMs }) => {
  Object.assign(require('node:tls'), tls);
  // With --use-openssl-ca, both lists lack the real authorities, which this call would remove.
  if (authorities !== undefined && String(authorities) !== String(require('node:tls').getCACertificates()))
    require('node:tls').setDefaultCACertificates(authorities);
  if (order !== undefined) require('node:dns').setDefaultResultOrder(order);
  if (hasFamilies !== undefined) require('node:net').setDefaultAutoSelectFamily(hasFamilies);
  if (familyMs !== undefined) require('node:net').setDefaultAutoSelectFamilyAttemptTimeout(familyMs);
}`;

/** Applies `ProcessContext`. The flags and `NODE_OPTIONS` are mere values by now, and start no agent. */
const enter = `({ argv, execArgv, env }) => {
  process.argv.splice(0, Infinity, ...argv);
  process.execArgv = execArgv;
  for (const name of Object.keys(process.env)) delete process.env[name];
  Object.assign(process.env, env);
}`;

/** Calls `onMiss` at the first look for each of these globals that the thread lacks. Returns a function that ends this. */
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

/** Returns a file that the thread has loaded, and that was written after `since`. Only the inspector can list the ES modules. */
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
    // The main thread loads parts of this library late, so it would mix two releases, or remember a failure during npm ci.
    if (/node_modules[/]@?paxakos[/]/.test(file)) return false;
    const stats = require('node:fs').statSync(file, { throwIfNoEntry: false });
    // An archive brings its own mtime, and chown changes only ctime.
    return stats && Math.floor(Math.min(stats.ctimeMs, Math.max(stats.mtimeMs, stats.birthtimeMs))) > since;
  });
}`;

/** tsx registers itself only on the main thread, and the CommonJS copy of its API for ES modules does not find its hooks. */
const registerTsx = `async (from) => {
  const requireTsx = require('node:module').createRequire(from);
  requireTsx('tsx/cjs/api').register();
  const api = requireTsx.resolve('tsx/esm/api').replace(/[.]cjs$/, '.mjs');
  (await import(require('node:url').pathToFileURL(api).href)).register();
}`;

/** Resolves to the definition of a `ThreadModule`. It loads in the surroundings of the process's own load, and runs in those of `now`. */
const loadDefinition = `async ({ url, tsxFrom, atLoad, unchangedSince, mainModule }, now) => {
  const refuse = (reason) => {
    throw Object.assign(new Error(reason), { code: 'UNLIKE_PROCESS' });
  };
  if (atLoad.cwd !== now.cwd)
    refuse('the working directory has changed since the member module was loaded; call process.chdir() before startReplica()');
  if (tsxFrom !== undefined) await (${registerTsx})(tsxFrom);
  enter(atLoad);
  if (mainModule !== undefined) process.mainModule = mainModule;
  // A thread that runs a text has these globals, by which a library would take itself for CommonJS.
  for (const name of ['require', 'module', 'exports', '__filename', '__dirname'])
    if (!atLoad.globals.includes(name)) delete globalThis[name];
  const missed = [];
  const unwatch = watchGlobals(atLoad.globals, (name) => missed.push(name));
  const module = await import(url);
  unwatch();
  // The client of a broker needs it in a bundle.
  globalThis.require ??= require;
  enter(now);

  // A library may look for a global, and then create it.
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
 * `runThread` comes from the copy of paxakos that the member module uses, so a bundle of that module needs nothing beside it. Without a
 * module, Jest finds the CommonJS copy.
 */
export const threadProgram: string = `(async (require) => {
  const { parentPort, setEnvironmentData, workerData } = require('node:worker_threads');
  const { from, version, task, now, isUntracked, defaults, memberModule, schemaPort } = workerData;
  const [enter, watchGlobals, definedKey] = [${enter}, ${watchGlobals}, Symbol.for('paxakos.member')];
  setEnvironmentData('paxakos.hasMemberModule', memberModule !== undefined);
  setEnvironmentData('paxakos.untracked', isUntracked);
  process.argv = [...now.argv];
  (${setDefaults})(defaults);
  const ownUrl = () => require('node:url').pathToFileURL(require('node:module').createRequire(from).resolve('paxakos/replica-thread')).href;
  const definition = memberModule && (await (${loadDefinition})(memberModule, now));
  const program = memberModule ? definition[definedKey] : await import(ownUrl());
  await (program.runThread ?? program.default.runThread)(version, task, { definition, schemaPort });
})(require);`;
