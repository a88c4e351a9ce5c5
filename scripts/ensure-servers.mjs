// Provides the servers that the tests need. If a server is not in PATH, this script unpacks its Debian package
// into `.tools`.
import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { environment, haproxyFolder, locked, nginxFolder, prometheusFolder, serverFolder } from './bootstrap.mjs';
import { canUnpack, isOnPath, unpack, writeLaunchers } from './debian-packages.mjs';

/** The names of the programs. Each of them is in a Debian package with the same name. */
const servers = ['nats-server', 'redis-server'];

/** Returns the message that says how to install the missing servers. */
export function adviceFor(missing) {
  const are = missing.length === 1 ? 'is' : 'are';
  const names = missing.join(' ');
  return (
    `${missing.join(' and ')} ${are} not installed, but the tests need real servers: on Debian or Ubuntu run ` +
    `"sudo apt-get install ${names}", on macOS "brew install ${names.replace('redis-server', 'redis')}"`
  );
}

function unpackServers(folder, missing, env) {
  if (!unpack(folder, missing, env)) return;
  const folders = ['usr/bin', 'usr/sbin'].map((name) => join(folder, 'root', name)).filter(existsSync);
  const programs = folders.flatMap((each) => readdirSync(each).map((name) => [name, join(each, name)]));
  writeLaunchers(folder, Object.fromEntries(programs));
}

/** `missing` returns the Debian packages whose programs are not in PATH. */
async function ensure(folder, missing, env) {
  if (missing().length > 0 && canUnpack(env)) {
    await locked(() => {
      if (missing().length === 0) return;
      console.error(`unpacking ${missing().join(' and ')}, which the tests need, into .tools/${basename(folder)}`);
      unpackServers(folder, missing(), env);
    });
  }
  if (missing().length > 0) throw new Error(adviceFor(missing()));
}

/** Makes sure that all servers are in the PATH of `environment()`. Otherwise, throws an error that says how to install them. */
export function ensureServers(env = environment()) {
  return ensure(serverFolder, () => servers.filter((command) => !isOnPath(command, env.PATH ?? '')), env);
}

/** Does the same for `prometheus` and `promtool`. They are large, and only the fault tests need them. */
export function ensurePrometheus(env = environment()) {
  const isThere = () => ['prometheus', 'promtool'].every((command) => isOnPath(command, env.PATH ?? ''));
  return ensure(prometheusFolder, () => (isThere() ? [] : ['prometheus']), env);
}

/** Does the same for `haproxy`, which only the fault tests need. */
export function ensureHaproxy(env = environment()) {
  return ensure(haproxyFolder, () => (isOnPath('haproxy', env.PATH ?? '') ? [] : ['haproxy']), env);
}

/** Does the same for `nginx`, which only a further case of the tests in a browser needs. */
export function ensureNginx(env = environment()) {
  return ensure(nginxFolder, () => (isOnPath('nginx', env.PATH ?? '') ? [] : ['nginx']), env);
}
