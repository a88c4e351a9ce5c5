// Installs pnpm into `.tools`, and then the dependencies of all packages, unless they are already installed. This file runs before they are
// installed, so it imports only built-in modules of Node.js.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = dirname(dirname(fileURLToPath(import.meta.url)));
const tools = join(root, '.tools');
const stampFile = join(root, 'node_modules', '.paxakos-installed');

/** The folder into which `ensureServers` unpacks servers that are not installed. */
export const serverFolder = join(tools, 'servers');

/** The folder into which `ensurePrometheus` unpacks Prometheus. */
export const prometheusFolder = join(tools, 'prometheus');

/** The folder into which `ensureHaproxy` unpacks HAProxy. */
export const haproxyFolder = join(tools, 'haproxy');

/** The folder into which `ensureNginx` unpacks nginx. */
export const nginxFolder = join(tools, 'nginx');

/** The folder into which `ensureBrowser` unpacks Chromium if no such browser is installed. */
export const browserFolder = join(tools, 'browser');

/** Debian installs servers into these folders. They are not in the PATH of every user. */
const systemFolders = process.platform === 'win32' ? [] : ['/usr/local/sbin', '/usr/sbin'];

/**
 * The file of certificates that a download may need. With `NODE_EXTRA_CA_CERTS`, each start of Node.js takes longer, and the tests
 * start thousands of processes. So they get it only under another name, and the commands that download rename it back.
 */
export const extraCertificates = process.env.NODE_EXTRA_CA_CERTS ?? process.env.PAXAKOS_EXTRA_CA_CERTS;

/** Returns the environment variables for all tools. The tools of this clone come first in PATH, and telemetry is off. */
export function environment() {
  const own = [join(tools, 'node_modules', '.bin'), join(root, 'node_modules', '.bin')];
  const path = [
    ...own,
    process.env.PATH ?? '',
    ...systemFolders,
    ...[serverFolder, prometheusFolder, haproxyFolder, nginxFolder].map((at) => join(at, 'bin')),
  ];
  return {
    ...process.env,
    PATH: path.join(delimiter),
    TURBO_TELEMETRY_DISABLED: '1',
    DO_NOT_TRACK: '1',
    PAXAKOS_NODE_VERSION: process.version,
    PAXAKOS_EXTRA_CA_CERTS: extraCertificates,
    // Only an installation from git needs the `prepare` script of the root.
    PAXAKOS_SKIP_PREPARE: 'true',
  };
}

/** Returns the path of a tool. pnpm is in `.tools`, and all others are dependencies of the root package. */
export function binPath(tool) {
  return join(tool === 'pnpm' ? tools : root, 'node_modules', '.bin', tool);
}

/** Returns the path of the turbo binary. On a signal, the launch script of turbo would end, and leave the binary running. */
export function turboPath() {
  const platform = process.platform === 'win32' ? 'windows' : process.platform;
  const architecture = process.arch === 'x64' ? '64' : process.arch;
  try {
    const { resolve: find } = createRequire(realpathSync(join(root, 'node_modules', 'turbo', 'package.json')));
    return find(`@turbo/${platform}-${architecture}/bin/turbo${platform === 'windows' ? '.exe' : ''}`);
  } catch {
    return binPath('turbo');
  }
}

/** Runs a tool, and prints its output to stderr. Throws if the tool fails. */
export function mustRun(command, args, cwd) {
  const env = { ...environment(), NODE_EXTRA_CA_CERTS: extraCertificates };
  const { status, error } = spawnSync(command, args, { cwd, env, stdio: ['ignore', 2, 2] });
  if (error !== undefined) throw error;
  if (status !== 0) throw new Error(`${command} ${args.join(' ')} failed (${status ?? 'killed'})`);
}

/** Runs `work` while this process holds a lock file. The lock prevents two commands from installing at the same time. */
export async function locked(work) {
  mkdirSync(tools, { recursive: true });
  const lock = join(tools, 'lock');
  for (;;) {
    try {
      writeFileSync(lock, String(process.pid), { flag: 'wx' });
      break;
    } catch (error) {
      if (error.code !== 'EEXIST') throw error;
      if (!holderLives(lock)) rmSync(lock, { force: true });
      await new Promise((done) => setTimeout(done, 200));
    }
  }
  try {
    return work();
  } finally {
    rmSync(lock, { force: true });
  }
}

function holderLives(lock) {
  try {
    const pid = Number(readFileSync(lock, 'utf8'));
    if (!(pid > 0)) return true; // the file is new, and its content is not written yet
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error.code === 'EPERM';
  }
}

/**
 * Replaces `folder` by the files of a package. `npm install` would depend on the version of npm, and on settings of its user such as
 * `ignore-scripts`, `omit` and `bin-links`. `npm pack` only downloads, from the user's registry.
 */
function unpackPackage(specifier, folder) {
  const scratch = mkdtempSync(join(tools, 'download-'));
  try {
    const settings = ['--pack-destination=.', '--dry-run=false', '--json=false', '--workspaces=false'];
    mustRun('npm', ['pack', specifier, ...settings, '--loglevel=error'], scratch);
    const tarball = readdirSync(scratch).find((name) => name.endsWith('.tgz'));
    mustRun('tar', ['-xzf', tarball, '--no-same-owner'], scratch);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(dirname(folder), { recursive: true });
    renameSync(join(scratch, 'package'), folder);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Makes `link` lead to a program. The link is relative, so that it survives a copy of its folder. */
function linkProgram(program, link) {
  chmodSync(program, 0o755);
  mkdirSync(dirname(link), { recursive: true });
  rmSync(link, { force: true });
  symlinkSync(relative(dirname(link), program), link);
}

const versionOf = (program) =>
  spawnSync(program, ['--version'], { cwd: tools, env: environment(), encoding: 'utf8' }).stdout?.trim();

const platform = `${process.platform}-${process.arch}`;
const usesMusl = () => process.platform === 'linux' && !process.report.getReport().header.glibcVersionRuntime;

/**
 * Installs the version of pnpm in the `packageManager` field of the root `package.json`. The package `pnpm` has only a placeholder, which
 * its install script replaces, and which turbo cannot start. So this function takes the program from the package of the platform.
 */
export async function ensurePnpm() {
  const { packageManager } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const version = packageManager.replace(/^pnpm@/, '').replace(/\+.*$/, '');
  const folder = join(tools, 'node_modules', 'pnpm-program');
  const program = join(folder, 'pnpm');
  // The link alone could lead to a placeholder, which also prints the version.
  const works = () => existsSync(program) && versionOf(binPath('pnpm')) === version;
  if (works()) return;
  await locked(() => {
    if (works()) return;
    unpackPackage(`@pnpm/exe.${platform}${usesMusl() ? '-musl' : ''}@${version}`, folder);
    linkProgram(program, binPath('pnpm'));
  });
  if (!works()) throw new Error(`pnpm ${version} does not start from ${folder}: check that programs may run there`);
}

/** Installs a version of Node.js into `.tools`. Resolves to the folder of its program. */
export async function ensureNode(version) {
  const name = platform === 'darwin-arm64' ? `node-bin-${platform}` : `node-${platform}`;
  const folder = join(tools, `node-${version}`);
  const works = () => versionOf(join(folder, 'bin/node')) === `v${version}`;
  await locked(() => works() || unpackPackage(`${name}@${version}`, folder));
  // Otherwise, a search in PATH would find the usual Node.js, and nobody would notice.
  if (!works()) throw new Error(`Node.js ${version} does not start from ${folder}: delete that folder, and try again`);
  return join(folder, 'bin');
}

/** Installs Bun or Deno into `.tools`. Resolves to the path of its program. */
export async function ensureRuntime(name) {
  const [source, version, path] = {
    bun: [`@oven/bun-${platform.replace('arm64', 'aarch64')}`, '1.5.0', 'bin/bun'],
    deno: [`@deno/${platform}${process.platform === 'linux' ? '-glibc' : ''}`, '2.9.11', 'deno'],
  }[name];
  const folder = join(tools, `${name}-${version}`);
  await locked(() => existsSync(folder) || unpackPackage(`${source}@${version}`, folder));
  chmodSync(join(folder, path), 0o755);
  return join(folder, path);
}

/** Installs the newest npm into `.tools`. Resolves to a list with the folder of its programs, for the front of PATH. */
export async function ensureNewestNpm() {
  const npm = '12.2.3';
  const folder = join(tools, `npm-${npm}`);
  const links = join(folder, 'links');
  await locked(() => {
    if (existsSync(join(links, 'npx'))) return;
    unpackPackage(`npm@${npm}`, folder);
    for (const name of ['npm', 'npx']) linkProgram(join(folder, `bin/${name}-cli.js`), join(links, name));
  });
  return [links];
}

/** Returns the paths of all `package.json` files of a workspace, in a fixed order. */
export function manifests(workspace = root) {
  const folders = ['packages', 'packages/decorations', 'tests'].flatMap((parent) =>
    existsSync(join(workspace, parent)) ? readdirSync(join(workspace, parent)).map((name) => `${parent}/${name}`) : [],
  );
  const top = ['.', 'bench', 'examples', 'playground', 'scripts', 'site'];
  const all = [...top, ...folders].map((folder) => join(workspace, folder, 'package.json'));
  return all.filter((path) => existsSync(path)).toSorted((a, b) => (a < b ? -1 : 1));
}

/** Returns every public package of a workspace: `{ folder, manifest }`. */
export const publicPackagesOf = (workspace) =>
  manifests(workspace)
    .map((path) => ({ folder: dirname(path), manifest: JSON.parse(readFileSync(path, 'utf8')) }))
    .filter(({ manifest }) => manifest.private !== true);

function fingerprint() {
  const hash = createHash('sha256').update(process.version);
  const files = [join(root, 'pnpm-lock.yaml'), join(root, 'pnpm-workspace.yaml'), ...manifests()];
  for (const file of files) hash.update(file).update(existsSync(file) ? readFileSync(file) : '');
  return hash.digest('hex');
}

/** Installs the dependencies that the lock file lists, unless they are already installed. */
export async function ensureInstalled() {
  const isStamped = () => existsSync(stampFile) && readFileSync(stampFile, 'utf8') === fingerprint();
  if (isStamped()) return;
  await locked(() => {
    if (isStamped()) return;
    mustRun(binPath('pnpm'), ['install', '--frozen-lockfile', '--reporter=append-only'], root);
    writeFileSync(stampFile, fingerprint());
  });
}
