// Reads the files in `deploy` as Docker and Kubernetes do.
import { readFileSync } from 'node:fs';
import { parse, parseAllDocuments } from 'yaml';

const read = (name: string): string => readFileSync(new URL(`../../../../deploy/${name}`, import.meta.url), 'utf8');

/** What a container gets from the files. */
export interface Container {
  readonly hostName: string;
  /** The name under which the others reach it. */
  readonly dnsName: string;
  readonly env: Readonly<Record<string, string>>;
  readonly volume: string;
  /** The paths of the files `token` and `bus-key`. */
  readonly secrets: readonly string[];
}

interface Probe {
  readonly httpGet: { readonly path: string; readonly port: string };
}

interface PodContainer {
  readonly env: readonly { readonly name: string; readonly value?: string }[];
  readonly ports: readonly { readonly name: string; readonly containerPort: number }[];
  readonly volumeMounts: readonly { readonly name: string; readonly mountPath: string }[];
  readonly livenessProbe: Probe;
  readonly readinessProbe: Probe;
}

interface StatefulSet {
  readonly metadata: { readonly name: string };
  readonly spec: { serviceName: string; replicas: number; template: { spec: { containers: [PodContainer] } } };
}

interface Service {
  readonly environment: Record<string, string>;
  readonly volumes: [string];
  readonly secrets: string[];
}

export const dockerfile: string = read('Dockerfile');
const imageEnv = Object.fromEntries(
  [...dockerfile.matchAll(/^ENV (PAXAKOS_\w+)=(.*)$/gm)].map(([, name, value]) => [name, value]),
);
const execForm = (pattern: RegExp): string[] => JSON.parse(pattern.exec(dockerfile)?.[1] ?? '') as string[];
export const command: readonly string[] = [...execForm(/^ENTRYPOINT (.*)/m), ...execForm(/^CMD (.*)/m)];
export const healthCheck: readonly string[] = execForm(/^HEALTHCHECK .* CMD (.*)/m);

const { metadata, spec } = parseAllDocuments(read('statefulset.yaml'))
  .map((document) => document.toJS() as StatefulSet & { kind: string })
  .find(({ kind }) => kind === 'StatefulSet') as StatefulSet;
const [pod] = spec.template.spec.containers;
const mountOf = (volume: string): string => pod.volumeMounts.find(({ name }) => name === volume)?.mountPath ?? '';
const probeOf = ({ httpGet: { path, port } }: Probe): string =>
  `:${pod.ports.find(({ name }) => name === port)?.containerPort}${path}`;

/** The port and the path of each probe. */
export const probes: Readonly<Record<'live' | 'ready', string>> = {
  live: probeOf(pod.livenessProbe),
  ready: probeOf(pod.readinessProbe),
};

/** The pods of the StatefulSet, in the namespace `shop`. */
export const pods: readonly Container[] = Array.from({ length: spec.replicas }, (_, at) => ({
  hostName: `${metadata.name}-${at}`,
  dnsName: `${metadata.name}-${at}.${spec.serviceName}.shop.svc`,
  env: {
    ...imageEnv,
    ...Object.fromEntries(pod.env.map(({ name, value = 'shop' }) => [name, value.replace('$(NAMESPACE)', 'shop')])),
  },
  volume: mountOf('data'),
  secrets: ['token', 'bus-key'].map((name) => `${mountOf('secrets')}/${name}`),
}));

const compose = parse(read('compose.yaml'), { merge: true }) as { services: Record<string, Service>; volumes: object };

/** Returns the path of a named volume. Compose takes `a:/data` as a whole for a Windows path. */
function mountPathOf(text: string): string {
  const [name = '', path = ''] = text.split(':');
  return name.length > 1 && name in compose.volumes ? path : text;
}

/** The services of the compose file. Docker makes their host names up. */
export const services: readonly Container[] = Object.entries(compose.services).map(([name, service]) => ({
  hostName: `container-of-${name}`,
  dnsName: name,
  env: { ...imageEnv, ...service.environment },
  volume: mountPathOf(service.volumes[0]),
  secrets: service.secrets.map((secret) => `/run/secrets/${secret}`),
}));
