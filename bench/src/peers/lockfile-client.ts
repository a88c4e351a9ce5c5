import { join } from 'node:path';
import { lock } from 'proper-lockfile';
import { lockNameOf, type Operations, Participant } from '../participant.ts';

/** Takes locks with `proper-lockfile`, which creates and deletes a folder for each. */
export class LockfileClient extends Participant {
  protected readonly operations: Operations;

  private constructor(directory: string) {
    super();
    const call = async (index: number): Promise<void> => {
      // With `realpath`, a file of this name would have to exist.
      const release = await lock(join(directory, lockNameOf(index)), { realpath: false });
      await release();
    };
    this.operations = { lock: { call } };
  }

  static async start(directory: string): Promise<LockfileClient> {
    return new LockfileClient(directory);
  }

  async applied(): Promise<readonly number[]> {
    return [];
  }
}
