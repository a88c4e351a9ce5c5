import { reasonOf } from '@paxakos/core/internal';

/** Returns the first line of an error's message. The errors of a module loader go on with a stack of importers or an excerpt of code. */
export const firstLineOf = (error: unknown): string => reasonOf(error).split('\n')[0] ?? '';
