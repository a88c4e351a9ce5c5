/// <reference lib="esnext.disposable" preserve="true" />
import dns, { type LookupOptions } from 'node:dns';
import { syncBuiltinESMExports } from 'node:module';
import { isIP } from 'node:net';

type Callback = (error: Error | null, ...found: unknown[]) => void;

/** Replaces `dns.lookup` in this process until it is disposed of. It answers for names that end with `.test`, and passes others on. */
export class TestResolver implements Disposable {
  /** The IP addresses of each name. */
  readonly names: Map<string, readonly string[]> = new Map();
  readonly #lookup = dns.lookup;
  /** The unanswered questions; undefined unless the resolver is silent. */
  #open: (() => void)[] | undefined;

  constructor() {
    const lookup = (name: string, ...rest: [Callback] | [LookupOptions, Callback]): void => {
      const [options, callback] = rest.length === 1 ? [{}, rest[0]] : rest;
      const answer = () => this.#answer(name, options, callback);
      if (!name.endsWith('.test')) Reflect.apply(this.#lookup, dns, [name, ...rest]);
      else if (this.#open === undefined) setImmediate(answer);
      else this.#open.push(answer);
    };
    install(lookup);
  }

  /** The number of questions that wait for `resume`. */
  get openQuestions(): number {
    return this.#open?.length ?? 0;
  }

  /** Answers no questions until `resume`. */
  silence(): void {
    this.#open ??= [];
  }

  resume(): void {
    for (const answer of this.#open ?? []) setImmediate(answer);
    this.#open = undefined;
  }

  [Symbol.dispose](): void {
    this.resume();
    install(this.#lookup);
  }

  #answer(name: string, { all, family }: LookupOptions, callback: Callback): void {
    const known = (this.names.get(name) ?? []).map((address) => ({ address, family: isIP(address) }));
    const found = known.filter((each) => !family || each.family === family);
    const [first] = found;
    if (first === undefined) callback(Object.assign(new Error(`getaddrinfo ENOTFOUND ${name}`), { code: 'ENOTFOUND' }));
    else if (all === true) callback(null, found);
    else callback(null, first.address, first.family);
  }
}

function install(lookup: unknown): void {
  Object.assign(dns, { lookup });
  syncBuiltinESMExports();
}
