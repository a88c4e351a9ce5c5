import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { crc32 } from 'node:zlib';
import { memoryNetwork } from '@paxakos/core/memory';
import { dataFolder } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';
import { fsStorage, type PaxakosNode, type QueryCalls, SnapshotError, startNode } from '../../src/index.ts';

/** The parts of the source text in which the releases of the shop differ. */
export interface Edit {
  readonly top?: string;
  readonly parameter?: string;
  readonly book?: string;
  readonly frozen?: string;
  readonly create?: string;
  readonly thaw?: string;
  readonly helper?: string;
  readonly parts?: string;
}

export const booking = 'if (!allows(count, free)) return false; free -= count;';
export const limited: Edit = { book: `if (count > 10) return false; ${booking} return true` };
export const withList: Edit = { parameter: '{ free = 100, waiting = [] } = {}', frozen: '{ free, waiting }' };

export type ShopNode = PaxakosNode & QueryCalls;

/** Runs releases of the README's seats in this process, each from its own files, on real directories. */
export class EditedShop {
  readonly lines: string[] = [];
  readonly #folder: string;
  readonly #options: object;
  readonly #directories = new Map<string, string>();
  readonly #nodes: ShopNode[] = [];
  readonly #network = memoryNetwork();
  #folders = 0;
  /** While true, no snapshot is stored. On a busy machine, one could otherwise come between an entry and its crash. */
  holdsSnapshots = false;

  constructor(t: ExecutionContext, options: object = {}) {
    this.#folder = dataFolder(t);
    this.#options = { members: ['a'], ...options };
    t.teardown(async () => void (await Promise.all(this.#nodes.map((node) => node.stop()))));
  }

  get log(): string {
    return this.lines.join('\n');
  }

  #newFolder(): string {
    const path = join(this.#folder, String(++this.#folders));
    mkdirSync(path);
    return path;
  }

  directory(id = 'a'): string {
    this.#directories.set(id, this.#directories.get(id) ?? this.#newFolder());
    return this.#directories.get(id) as string;
  }

  /** Returns the URL of a new member module. */
  release(edit: Edit): URL {
    const { top = '', parameter = 'free = 100', book = `${booking} return true`, frozen = 'free' } = edit;
    const { create = 'seats', thaw = 'seats', helper = 'count <= free', parts = '' } = edit;
    const folder = this.#newFolder();
    writeFileSync(join(folder, 'rules.mjs'), `export const allows = (count, free) => ${helper};`);
    const text = `
      import { applyWith, defineMember, StateMap } from '${new URL('../../src/index.js', import.meta.url).href}';
      import { allows } from './rules.mjs';
      ${top}
      const seats = (${parameter}) => ({ apply: applyWith({ book({ count }) { ${book} } }), freeze: () => (${frozen}) });
      const state = { create: ${create}, thaw: ${thaw} };
      export const member = defineMember({ state, queries: { all: (state) => state.freeze() }, ${parts} });`;
    writeFileSync(join(folder, 'seats.mjs'), text);
    return pathToFileURL(join(folder, 'seats.mjs'));
  }

  async start(edit: Edit = {}, id = 'a', more: object = {}): Promise<ShopNode> {
    const warn = ({ code }: { code: string }, line: string): unknown => code === 'stateEdited' && this.lines.push(line);
    const storage = fsStorage({ directory: this.directory(id), segmentBytes: 65_536 });
    const save = storage.saveSnapshot.bind(storage);
    storage.saveSnapshot = (...given) =>
      this.holdsSnapshots ? Promise.reject(new SnapshotError('held')) : save(...given);
    const options = {
      id,
      storage,
      transport: this.#network.transport(id),
      member: this.release(edit),
      logger: { warn, error: warn },
    };
    const node = (await startNode({ ...this.#options, ...options, ...more } as never)) as unknown as ShopNode;
    this.#nodes.push(node);
    return node;
  }

  /** Continues with the files as they are in this turn. A thread of the storage may rename its sync mark meanwhile. */
  async crash(node: ShopNode): Promise<void> {
    const [from, to] = [this.directory(node.id), this.#newFolder()];
    for (const name of readdirSync(from))
      if (/^outcomes$|\.(seg|state|backup)$/.test(name)) copyFileSync(join(from, name), join(to, name));
    this.#directories.set(node.id, to);
    this.#network.cut(node.id);
    await node.stop();
    this.#network.heal();
    this.holdsSnapshots = false;
  }

  /** Books seats with one release, and ends. */
  async run(edit: Edit, count: number, end: 'crash' | 'stop', more: object = {}): Promise<this> {
    this.holdsSnapshots = end === 'crash';
    const node = await this.start(edit, 'a', more);
    await book(node, count);
    await (end === 'crash' ? this.crash(node) : node.stop());
    return this;
  }

  /** Returns the name and the checksum of each file. */
  files(id = 'a'): string[] {
    const directory = this.directory(id);
    return readdirSync(directory).map((name) => `${name} ${crc32(readFileSync(join(directory, name)))}`);
  }
}

export async function book(node: PaxakosNode, count: number): Promise<unknown> {
  return await (await node.append({ id: crypto.randomUUID(), type: 'book', count } as never)).applied();
}

export async function problemOf(node: PaxakosNode) {
  return (await node.health()).details.find(({ code }) => code === 'stateEdited');
}
