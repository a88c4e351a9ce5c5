// What the member's thread keeps of the settings of its process. It gets no other flag, because the agents of the application must not run there.
import dns from 'node:dns';
import { readFileSync } from 'node:fs';
import net from 'node:net';
import tls from 'node:tls';

const words = (text: string): readonly string[] => text.split(/\s+/);

/** The flags that change connections, the result of an import, or the APIs that exist. A thread inherits only those of V8. */
const flagsWithValue =
  words(`tls-keylog max-http-header-size conditions experimental-default-type localstorage-file disable-warning
  experimental-package-map`);
const switches =
  words(`use-system-ca use-env-proxy preserve-symlinks global-search-paths addons warnings deprecation strip-types
  transform-types detect-module require-module wasm-modules addon-modules vm-modules import-meta-resolve sqlite webstorage websocket
  eventsource fetch global-navigator global-webcrypto global-customevent enable-source-maps import-text strip-private-modules stream-iter
  ffi vfs quic dtls bench web-worker`);

/** Returns the flags from a configuration file, from `NODE_OPTIONS`, and from the command line. */
export function processFlags(): string[] {
  const options = process.env['NODE_OPTIONS']?.match(/(?:"[^"]*"|[^\s"])+/g) ?? [];
  return [...configuredFlags(), ...options.map((word) => word.replaceAll('"', '')), ...process.execArgv];
}

interface NodeConfig {
  readonly nodeOptions?: Readonly<Record<string, boolean | string | string[]>>;
  /** One configuration for each major version of Node.js. */
  readonly configs?: readonly { readonly nodeVersion: number; readonly config: NodeConfig }[];
}

/** A version of Node.js that has `--config-file` adds the default path to a bare flag itself. In older ones, the path is the next word. */
function configFile(): string | undefined {
  const named = process.execArgv.flatMap((word, at, all) => {
    const [flag, isDefault, path = all[at + 1] ?? ''] =
      /^--(?:experimental-(default-)?)?config-file(?:=(.*))?$/s.exec(word) ?? [];
    if (flag === undefined) return [];
    return isDefault ? 'node.config.json' : path;
  });
  const paths = [...new Set(named)];
  if (paths.length <= 1) return paths[0];
  // Node.js 22 reads the first file, and 24.23 the last.
  const reason = `Node.js got several configuration files (${paths.join(', ')}), and its thread could get other flags; pass only one`;
  throw Object.assign(new Error(reason), { code: 'UNLIKE_PROCESS' });
}

function configuredFlags(): string[] {
  const path = configFile();
  if (path === undefined) return [];
  const whole = JSON.parse(readFileSync(path, 'utf8')) as NodeConfig;
  const major = Number.parseInt(process.versions.node, 10);
  const { nodeOptions = {} } = whole.configs?.find(({ nodeVersion }) => nodeVersion === major)?.config ?? whole;
  return Object.entries(nodeOptions).flatMap(([name, setting]) =>
    typeof setting === 'boolean'
      ? `--${setting ? '' : 'no-'}${name}`
      : [setting].flat().map((each) => `--${name}=${each}`),
  );
}

/** Returns the flags for the thread. */
export function threadFlags(): string[] {
  const all = processFlags();
  return all.flatMap((word, at) => {
    const [, typed = '', value = all[at + 1]] =
      /^--([^=]+)(?:=(.*))?$/s.exec(word === '-C' ? '--conditions' : word) ?? [];
    const name = typed.replaceAll('_', '-');
    if (flagsWithValue.includes(name)) return `--${name}=${value}`;
    return switches.includes(name.replace(/^(no-)?(experimental-)?/, '')) ? `--${name}` : [];
  });
}

/** Returns the defaults of connections, which flags such as `--tls-min-v1.3` or the program itself may have changed. Bun and Deno lack some. */
export function connectionDefaults(): object {
  const { DEFAULT_MIN_VERSION, DEFAULT_MAX_VERSION, DEFAULT_CIPHERS, DEFAULT_ECDH_CURVE } = tls;
  return {
    tls: { DEFAULT_MIN_VERSION, DEFAULT_MAX_VERSION, DEFAULT_CIPHERS, DEFAULT_ECDH_CURVE },
    authorities:
      'setDefaultCACertificates' in tls ? (tls as { getCACertificates?(): string[] }).getCACertificates?.() : undefined,
    order: dns.getDefaultResultOrder?.(),
    hasFamilies: net.getDefaultAutoSelectFamily?.(),
    familyMs: net.getDefaultAutoSelectFamilyAttemptTimeout?.(),
  };
}
