import { dirname } from 'node:path';
import { files } from '@paxakos/storage-fs/internal';
import { type SocketAddress, socketAddressIn } from './replicas-folder.ts';

/**
 * The address of the member's Unix socket. If the directory's path is too long for a socket, the address goes through a file descriptor,
 * or through a symlink in the temporary directory. A cleanup job may delete that symlink, so `repair` can create a new one.
 */
export class MemberAddress {
  readonly #directory: string;
  #socket: SocketAddress;
  #repairing: Promise<void> | undefined;
  #isReleased = false;

  private constructor(directory: string, socket: SocketAddress) {
    this.#directory = directory;
    this.#socket = socket;
  }

  static async of(directory: string): Promise<MemberAddress> {
    return new MemberAddress(directory, await socketAddressIn(directory));
  }

  get address(): string {
    return this.#socket.address;
  }

  /** Creates a new address if the symlink or the file descriptor in the present address no longer leads to the directory. */
  async repair(): Promise<void> {
    const alias = dirname(dirname(this.address.slice('unix://'.length)));
    if (alias === this.#directory || this.#isReleased || this.#repairing !== undefined) return;
    // Ignore errors: the directory may be missing only for now, and the next connection problem calls `repair` again.
    this.#repairing = this.#replace(alias).catch(() => {});
    await this.#repairing;
    this.#repairing = undefined;
  }

  async release(): Promise<void> {
    this.#isReleased = true;
    await this.#repairing;
    await this.#socket.release();
  }

  async #replace(alias: string): Promise<void> {
    const [real, reached] = await Promise.all([files.stat(this.#directory), files.stat(alias).catch(() => undefined)]);
    if (reached?.ino === real.ino && reached.dev === real.dev) return;
    const former = this.#socket;
    this.#socket = await socketAddressIn(this.#directory);
    await former.release();
  }
}
