import { fileURLToPath } from 'node:url';

/** The file that starts this program in another process. */
export const programPath: string = fileURLToPath(new URL('../../bin/paxakos.js', import.meta.url));
