// What the member's thread keeps of the settings of its process. It gets no other flag, because the agents of the application must not run there.
import tls from 'node:tls';

/** The flags that change the connections of a bus, and that a thread does not inherit. Those with a value come first. */
const flagWithValue = /^--(tls-keylog|dns-result-order|network-family-autoselection-attempt-timeout)(=|$)/;
const plainFlag = /^--(no-)?(use-system-ca|use-env-proxy|(enable-)?network-family-autoselection)$/;

/** Returns the words of `NODE_OPTIONS`, and the flags of the command line. */
export function processFlags(): string[] {
  const words = process.env['NODE_OPTIONS']?.match(/(?:"[^"]*"|[^\s"])+/g) ?? [];
  return [...words.map((word) => word.replaceAll('"', '')), ...process.execArgv];
}

/** Returns the flags for the thread. */
export function connectionFlags(): string[] {
  const all = processFlags();
  return all.flatMap((word, at) => {
    const flag = word.replace(/^[^=]*/, (name) => name.replaceAll('_', '-'));
    if (!flagWithValue.test(flag)) return plainFlag.test(flag) ? flag : [];
    return flag.includes('=') ? flag : `${flag}=${all[at + 1]}`;
  });
}

/** Returns the defaults of `node:tls`, which flags such as `--tls-min-v1.3` or the program itself may have changed. */
export function tlsDefaults(): object {
  const { DEFAULT_MIN_VERSION, DEFAULT_MAX_VERSION, DEFAULT_CIPHERS, DEFAULT_ECDH_CURVE } = tls;
  return { DEFAULT_MIN_VERSION, DEFAULT_MAX_VERSION, DEFAULT_CIPHERS, DEFAULT_ECDH_CURVE };
}
