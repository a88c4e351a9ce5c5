import type { OpenFile } from '../files/file-system.ts';
import { codeOf } from '../storage-errors.ts';

/** The size of the smallest part of a file that a disk can report as unreadable, in bytes. */
const pageBytes = 4_096;

/** A file that can be scanned even if the disk cannot read some of its pages. */
export class SalvagedFile implements Pick<OpenFile, 'read'> {
  readonly #file: OpenFile;
  /** The last disk error; `undefined` if all pages were readable. */
  failure: unknown;
  /** The end of the last unreadable page. */
  unreadableTo = 0;

  constructor(file: OpenFile) {
    this.#file = file;
  }

  /** Reads like `OpenFile.read`, but fills unreadable pages with the byte 255. Zeros would mean that the page is unused. */
  async read(target: Uint8Array, position: number): Promise<number> {
    try {
      return await this.#file.read(target, position);
    } catch (error) {
      if (codeOf(error) !== 'EIO') throw error;
      const page = target.subarray(0, pageBytes - (position % pageBytes));
      if (page.length < target.length) return await this.read(page, position);
      this.failure = error;
      this.unreadableTo = Math.max(this.unreadableTo, position + page.length);
      page.fill(255);
      return page.length;
    }
  }
}
