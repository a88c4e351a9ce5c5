import { isPaxakosError } from '@paxakos/core/contracts';
import type { MapCall } from '../../state/entries/map-entry.ts';
import { commitStep } from '../calls/call-parts.ts';
import { type CallResult, ChangeWriter } from '../calls/change-writer.ts';

/**
 * The writer for the library's own maps. These maps get a separate quota in format 4, and jobs and finished dates get a third one in format 6.
 * Using a newer format prevents a rollback to older releases. So the writer raises the format only if a call fails with `PAXAKOS_MAP_FULL`. It does
 * so by committing a change of limits that changes nothing, and then retries the call.
 */
export class LibraryWriter extends ChangeWriter {
  override async commit(call: MapCall | Promise<MapCall>, signal: AbortSignal | undefined): Promise<CallResult> {
    const writer = { commit: super.commit.bind(this) };
    for (const addsJobQuota of [false, true])
      try {
        return await writer.commit(call, signal);
      } catch (error) {
        if (!isPaxakosError(error, 'PAXAKOS_MAP_FULL')) throw error;
        if (
          (await commitStep({ writer }, { kind: 'limits', keysMax: 0, bytesMax: 0, addsJobQuota }, signal)) ===
          undefined
        )
          throw error;
      }
    return writer.commit(call, signal);
  }
}
