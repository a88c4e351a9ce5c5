import { isPaxakosError } from '@paxakos/core/contracts';
import type { MapCall } from '../../state/entries/map-entry.ts';
import { commitStep } from '../calls/call-parts.ts';
import { type CallResult, ChangeWriter } from '../calls/change-writer.ts';

/**
 * Appends the changes to a map of the library. These maps have room of their own only from format 4 on, and finished dates leave that room
 * only in format 6. Each format closes the way back to older releases. So the writer asks for it only when the maps are full, with a step
 * that changes no limit.
 */
export class LibraryWriter extends ChangeWriter {
  override async commit(call: MapCall | Promise<MapCall>, signal: AbortSignal | undefined): Promise<CallResult> {
    const writer = { commit: super.commit.bind(this) };
    for (const addsJobRoom of [false, true])
      try {
        return await writer.commit(call, signal);
      } catch (error) {
        if (!isPaxakosError(error, 'PAXAKOS_MAP_FULL')) throw error;
        if (
          (await commitStep({ writer }, { kind: 'limits', keysMax: 0, bytesMax: 0, addsJobRoom }, signal)) === undefined
        )
          throw error;
      }
    return writer.commit(call, signal);
  }
}
