import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import type { TestEnd } from './data-folder.ts';

interface Manifest {
  readonly name: string;
  readonly dependencies?: Readonly<Record<string, string>>;
}

/** An application outside the workspace, in which only some packages are installed. */
export class ApplicationFolder {
  readonly path: string;

  /**
   * Copies the packages in `folders` into the application, and links their dependencies. By default, copies the package whose tests are
   * running.
   */
  constructor(t: TestEnd, folders: readonly string[] = ['.']) {
    this.path = realpathSync(mkdtempSync(join(tmpdir(), 'paxakos-app-')));
    t.teardown(() => rmSync(this.path, { recursive: true, force: true }));
    writeFileSync(join(this.path, 'package.json'), '{"name":"application","private":true,"type":"module"}');
    const manifests = folders.map((folder) => this.#copy(folder));
    for (const [index, { dependencies = {} }] of manifests.entries()) {
      for (const name of Object.keys(dependencies)) {
        if (!existsSync(this.#placeOf(name))) this.link(name, folders[index]);
      }
    }
  }

  #copy(folder: string): Manifest {
    const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;
    for (const part of ['dist', 'bin', 'package.json']) {
      const from = resolve(folder, part);
      if (existsSync(from)) cpSync(from, join(this.#placeOf(manifest.name), part), { recursive: true });
    }
    return manifest;
  }

  #placeOf(name: string): string {
    return join(this.path, 'node_modules', name);
  }

  /** The environment variables, without those that could make Node.js load packages from the workspace. */
  get #env(): NodeJS.ProcessEnv {
    return { ...process.env, NODE_PATH: '', HOME: this.path };
  }

  /** Installs a package of the workspace as a link. The package in `folder` must have it as a dependency. */
  link(name: string, folder = '.'): void {
    const path = this.#placeOf(name);
    mkdirSync(dirname(path), { recursive: true });
    symlinkSync(realpathSync(resolve(folder, 'node_modules', name)), path);
  }

  /** Removes a package. */
  unlink(name: string): void {
    unlinkSync(this.#placeOf(name));
  }

  /** Runs the program `text` in this folder. Returns its standard output, or its standard error if it fails. */
  run(text: string): string {
    const path = join(this.path, 'program.js');
    writeFileSync(path, text);
    const { status, stdout, stderr } = spawnSync(process.execPath, [path], { env: this.#env, encoding: 'utf8' });
    return status === 0 ? stdout.trimEnd() : stderr;
  }

  /** Installs an artificial package with this manifest and these files. */
  install(name: string, manifest: object, files: Readonly<Record<string, string>>): void {
    const all = { 'package.json': JSON.stringify({ name, version: '1.0.0', type: 'module', ...manifest }), ...files };
    for (const [file, text] of Object.entries(all)) {
      const path = join(this.#placeOf(name), file);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text);
    }
  }

  /**
   * Calls `connectTransport` in the application for each address. Returns the `name` or the `frameBytesMax` of each transport, or the code
   * and the message of the error.
   */
  connect(
    addresses: readonly string[],
    program: string = join(this.#placeOf('paxakos'), 'dist/index.js'),
    cwd: string = this.path,
  ): string[] {
    const text = `
      const { connectTransport } = await import(${JSON.stringify(program)});
      const results = [];
      for (const given of ${JSON.stringify(addresses)}) {
        const { name, frameBytesMax } = await connectTransport(given).catch((error) => ({ name: error.code + ': ' + error.message }));
        results.push(String(name ?? frameBytesMax));
      }
      console.log(JSON.stringify(results));`;
    const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', text], {
      cwd,
      env: this.#env,
      encoding: 'utf8',
    });
    if (stderr !== '') throw new Error(stderr);
    return JSON.parse(stdout) as string[];
  }

  /** Runs the command line of the installed package. */
  cli(...args: string[]): { readonly status: number | null; readonly stderr: string } {
    const bin = join(this.#placeOf('@paxakos/cli'), 'bin/paxakos.js');
    const { status, stderr } = spawnSync(process.execPath, [bin, ...args], {
      cwd: this.path,
      env: this.#env,
      encoding: 'utf8',
    });
    return { status, stderr };
  }
}
