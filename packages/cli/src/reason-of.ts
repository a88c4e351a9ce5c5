import { thrownText } from '@paxakos/core/internal';

/** Returns an error's message. Any other value is described without its nested fields. */
export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : thrownText(error);
}
