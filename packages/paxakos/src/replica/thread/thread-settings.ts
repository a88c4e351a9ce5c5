// The settings that the member's thread takes over from its process. It gets no other flags, because the application's loaders and
// monitoring agents must not run there.
import dns from 'node:dns';
import net from 'node:net';
import tls from 'node:tls';
import { configFileFlag, givenFlags, type Launch, ownLaunch } from './process-flags.ts';

const words = (text: string): readonly string[] => text.split(/\s+/);

/**
 * The Node.js flags that are passed on to the member's thread: those that affect connections, imports or the available APIs. By itself, the
 * thread inherits only the flags of V8.
 */
const flagsWithValue = words(
  `tls-keylog max-http-header-size conditions localstorage-file disable-warning experimental-package-map`,
);
const switches =
  words(`use-system-ca use-env-proxy preserve-symlinks global-search-paths addons warnings deprecation strip-types
  detect-module require-module wasm-modules addon-modules vm-modules import-meta-resolve sqlite webstorage websocket
  eventsource global-navigator enable-source-maps import-text strip-private-modules stream-iter
  ffi vfs quic dtls bench web-worker async-context-frame`);

/** Returns the flags for the thread. Throws `UNLIKE_PROCESS` if they may differ from those of the process. */
export function threadFlags(launch: Launch = ownLaunch()): string[] {
  const flag = configFileFlag(launch);
  if (flag === undefined) return keptFlags(givenFlags(launch));
  const reason = `its thread would lack the flags that ${flag} has set; pass them on the command line or in NODE_OPTIONS instead`;
  throw Object.assign(new Error(reason), { code: 'UNLIKE_PROCESS' });
}

function keptFlags(all: readonly string[]): string[] {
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
    authorities: 'setDefaultCACertificates' in tls ? tls.getCACertificates() : undefined,
    order: dns.getDefaultResultOrder?.(),
    hasFamilies: net.getDefaultAutoSelectFamily?.(),
    familyMs: net.getDefaultAutoSelectFamilyAttemptTimeout?.(),
  };
}
