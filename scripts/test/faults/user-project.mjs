// A project of a user, outside the checkout. It runs the commands of the main README, without the tools and the settings of this clone.
import { execFileSync } from 'node:child_process';
import { cpSync, lstatSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { binPath, extraCertificates, root } from '../../bootstrap.mjs';
import { repositoryPaths } from '../../tidy/files.mjs';
import { succeeds } from '../workspace.mjs';

/** The only limit of size: the files in `node_modules` after an installation of `paxakos`. It has a quarter of room above release 0.6. */
export const installedBytesMax = 6_000_000;

/** Returns the lines of the block of shell commands that contains `part`, in the README or another page. */
export function readmeCommands(part, page = 'README.md') {
  const blocks = [...readFileSync(join(root, page), 'utf8').matchAll(/^```sh\n(.*?)\n```/gms)];
  const [, block] = blocks.find(([, text]) => text.includes(part)) ?? [];
  if (block === undefined) throw new Error(`${page} has no command with "${part}"`);
  return block.split('\n');
}

/** Copies the files of the working tree, as a downloaded archive has them. */
export function copyWorkingTree(folder) {
  for (const path of repositoryPaths(root)) cpSync(join(root, path), join(folder, path));
}

/** Commits the files of the working tree to a new repository, and returns its URL. So the clone needs no history, and no clean tree. */
export function commitWorkingTree(folder) {
  copyWorkingTree(folder);
  const settings = ['user.name=test', 'user.email=test@example.org', 'commit.gpgsign=false', 'core.hooksPath=none'];
  const git = (...args) => execFileSync('git', [...settings.flatMap((each) => ['-c', each]), ...args], { cwd: folder });
  git('init', '--quiet', '--initial-branch=main');
  // Otherwise, git would compress the whole tree again for each clone.
  git('config', 'core.compression', '0');
  git('config', 'pack.window', '0');
  git('add', '--all', '--force');
  git('commit', '--quiet', '--message=test');
  return pathToFileURL(folder).href;
}

/** Returns the files below a folder. Does not follow links. */
export const filesIn = (folder) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? filesIn(join(folder, entry.name)) : [join(folder, entry.name)],
  );

/** Returns the environment variables of a user who has only Node.js, npm and pnpm. `scratch` receives a link to pnpm. */
export function userEnvironment(scratch, registry) {
  const bin = join(scratch, 'bin');
  mkdirSync(bin);
  symlinkSync(binPath('pnpm'), join(bin, 'pnpm'));
  const inherited = Object.keys(process.env).filter((name) =>
    /^(p?npm_|P?NPM_|NODE_ENV$|PAXAKOS_|TURBO_|INIT_CWD|CI$)/.test(name),
  );
  return {
    ...Object.fromEntries([...inherited, 'PAXAKOS_SKIP_PREPARE', 'NODE_PATH'].map((name) => [name, undefined])),
    PATH: [bin, ...process.env.PATH.split(delimiter).filter((path) => !path.startsWith(root))].join(delimiter),
    NODE_EXTRA_CA_CERTS: extraCertificates,
    NO_PROXY: '127.0.0.1',
    // The settings of the person who runs the tests, such as `ignore-scripts`, must not change their results.
    npm_config_userconfig: join(scratch, 'user.npmrc'),
    npm_config_globalconfig: join(scratch, 'global.npmrc'),
    npm_config_registry: registry.url,
    pnpm_config_registry: registry.url,
    // The port of the registry differs in each run, so nothing in these caches could be used again.
    npm_config_cache: join(scratch, 'cache/npm'),
    XDG_CACHE_HOME: join(scratch, 'cache'),
    npm_config_prefer_offline: 'true',
    npm_config_audit: 'false',
    npm_config_update_notifier: 'false',
  };
}

export class UserProject {
  #env;
  #url;

  /** `manager` is `'npm'` or `'pnpm'`, and `url` is the address of the repository. */
  constructor(folder, { manager, url, env }) {
    mkdirSync(folder, { recursive: true });
    this.folder = folder;
    this.manager = manager;
    this.#url = url;
    this.#env = env;
  }

  /** Runs lines of the README in a shell, with the changes that the README describes for pnpm. Resolves to their output. */
  async run(t, ...lines) {
    let output = '';
    for (const line of lines) {
      const add = line.includes('zmq') ? 'pnpm add --allow-build=zeromq' : 'pnpm add';
      const command = (this.manager === 'pnpm' ? line.replace(/^npm install/, add) : line).replaceAll('URL', this.#url);
      output += await succeeds(t, 'sh', ['-c', command], { cwd: this.folder, env: this.#env });
    }
    return output;
  }

  write(name, text) {
    writeFileSync(join(this.folder, name), text);
  }

  /** Returns the files in `node_modules`, and the sum of their bytes. */
  installed() {
    const files = filesIn(join(this.folder, 'node_modules'));
    return { files, bytes: files.reduce((sum, path) => sum + lstatSync(path).size, 0) };
  }
}
