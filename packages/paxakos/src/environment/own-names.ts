import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';

/** Returns the host name, and its longer forms. Kubernetes writes the form POD.SERVICE.NAMESPACE.svc.DOMAIN into the hosts file of a pod. */
export function ownNames(host: string = hostname(), hostsFile = '/etc/hosts'): readonly string[] {
  try {
    const words = readFileSync(hostsFile, 'utf8').replace(/#.*/g, '').split(/\s+/);
    return [host, ...words.filter((word) => word.startsWith(`${host}.`))];
  } catch {
    return [host];
  }
}
