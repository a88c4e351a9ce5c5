import { InvalidError, isPaxakosError } from '@paxakos/core/contracts';
import { cleanSetting } from '@paxakos/settings';
import { CommandError, UsageError } from '../command-error.ts';
import type { DataDirectory } from './data-directory.ts';

/**
 * The environment variable that contains the address of the bus. The demonstration also uses it to pass the address to its nodes:
 * the address may contain a password, and every user of the machine can read command lines.
 */
export const busVariable = 'PAXAKOS_BUS';

/** The bus address, and the name of the option or environment variable it came from. */
export class BusSetting {
  readonly #address: string | undefined;
  readonly #name: string;

  /** `option` takes precedence over the environment variable. */
  constructor(option: string | undefined, environment: NodeJS.ProcessEnv = process.env) {
    const variable = cleanSetting(environment[busVariable] ?? '');
    this.#address = option ?? (variable === '' ? undefined : variable);
    this.#name = option === undefined ? busVariable : '--bus';
  }

  /** Returns the address of the bus. By default, the nodes use sockets in the data directory. */
  addressIn(directory: DataDirectory): string {
    return this.#address ?? directory.busDefault;
  }

  /**
   * `true` if the nodes themselves listen at the address, because there is no server. In that case, a restarted node cannot use the
   * address until its former process has ended.
   */
  get isListenedAt(): boolean {
    return this.#address === undefined || /^(tcp|zmq)[:+]/i.test(this.#address);
  }

  /** Rejects with a `CommandError` if the address is invalid or its package is missing. Does not open the bus. */
  async check(directory: DataDirectory): Promise<void> {
    try {
      if (/^memory:/i.test(this.#address ?? '')) {
        throw new InvalidError(
          'address',
          this.#address,
          'each node is a process of its own: use a bus that connects processes',
        );
      }
      const { connectTransport } = await import('paxakos');
      await (await connectTransport(this.addressIn(directory))).close();
    } catch (error) {
      if (!isPaxakosError(error)) throw error;
      throw error.code === 'PAXAKOS_INVALID'
        ? new UsageError(this.#unusable(error.message), { cause: error })
        : this.error(error.message);
    }
  }

  /**
   * Returns the error for a bus that cannot be opened. If the user set the address, the message names the option or environment variable
   * they used.
   */
  error(reason: string): CommandError {
    return new CommandError(this.#address === undefined ? reason : this.#unusable(reason));
  }

  #unusable(reason: string): string {
    return `${this.#name} cannot be used: ${reason}`;
  }
}
