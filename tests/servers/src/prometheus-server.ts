import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from './free-port.ts';
import { ServerProcess } from './server-process.ts';

/** One series in the result of a query. */
export interface PrometheusSeries {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [at: number, value: string];
}

/** A real Prometheus on the loopback interface. */
export class PrometheusServer extends ServerProcess {
  readonly port: number;
  readonly #folder: string;

  constructor(port: number, folder: string) {
    const args = [
      `--config.file=${join(folder, 'prometheus.yml')}`,
      `--storage.tsdb.path=${join(folder, 'data')}`,
      `--web.listen-address=127.0.0.1:${port}`,
    ];
    super({ command: 'prometheus', args, ready: /Server is ready to receive web requests/ });
    this.port = port;
    this.#folder = folder;
  }

  /** Resolves to the present result of a query. Rejects if the server refuses it. */
  async query(query: string): Promise<readonly PrometheusSeries[]> {
    const response = await fetch(`http://127.0.0.1:${this.port}/api/v1/query?query=${encodeURIComponent(query)}`);
    if (!response.ok) throw new Error(`prometheus refuses ${query}: ${await response.text()}`);
    return ((await response.json()) as { data: { result: PrometheusSeries[] } }).data.result;
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await super[Symbol.asyncDispose]();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

/** Starts a Prometheus. `config` is the content of its configuration file. */
export async function prometheusServer(config: object): Promise<PrometheusServer> {
  const folder = mkdtempSync(join(tmpdir(), 'paxakos-prometheus-'));
  // JSON is valid YAML.
  writeFileSync(join(folder, 'prometheus.yml'), JSON.stringify(config));
  const server = new PrometheusServer(await freePort(), folder);
  await server.start();
  return server;
}
