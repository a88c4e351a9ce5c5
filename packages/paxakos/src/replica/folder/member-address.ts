import { dirname } from 'node:path';
import { files } from '@paxakos/storage-fs/shared';
import { type SocketAddress, socketAddressIn } from './replicas-folder.ts';

/**
 * The address at which a replica calls its member. If the path of the directory is too long for a socket, the address leads through a
 * descriptor, or through a link in the temporary directory. A cleaner of old files may delete that link.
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

  /** Makes another address if this one no longer leads to the directory. */
  async repair(): Promise<void> {
    const alias = dirname(dirname(this.address.slice('unix://'.length)));
    if (alias === this.#directory || this.#isReleased || this.#repairing !== undefined) return;
    // A directory that is missing now may be back at the next trouble.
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
