import { cleanSetting } from './clean-setting.ts';

/** A connection to any of these hosts reaches this machine. */
const ownHosts = /^(localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1?\])$/;

/**
 * Normalises a TCP or Unix socket address, so that all its spellings compare as equal. Resolves no host names, so two names of one host count as
 * different. Returns any other address without normalising it.
 */
export function placeOf(address: string): string {
  const text = cleanSetting(address);
  const [, path] = /^(?:unix|ipc):\/\/(\/.*)$/i.exec(text) ?? [];
  const [, host, port] = /^tcp:\/\/(.+):(\d+)\/?$/i.exec(text) ?? [];
  try {
    if (path !== undefined)
      return new URL(`unix://${encodeURI(path).replace(/\/+/g, '/').replace(/[?#]/g, encodeURIComponent)}`).href;
    if (host === undefined) return text;
    // The URL parser normalises IPv4 and IPv6 addresses, but only for schemes such as `http`.
    const name = withoutMapping(new URL(`http://${host}`).hostname.replace(/\.$/, ''));
    return `tcp://${ownHosts.test(name) ? 'localhost' : name}:${Number(port)}`;
  } catch {
    return text.toLowerCase();
  }
}

/** Turns `[::ffff:a00:1]` into `10.0.0.1`. */
function withoutMapping(host: string): string {
  const [, high, low] = /^\[::ffff:(\w+):(\w+)\]$/.exec(host) ?? [];
  return high === undefined ? host : new URL(`http://0x${high}${low?.padStart(4, '0')}`).hostname;
}
