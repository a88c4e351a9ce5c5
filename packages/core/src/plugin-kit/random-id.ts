import type { Random } from '../contracts/index.ts';

/** Returns 128 random bits as 32 lower-case hexadecimal digits. */
export function randomId(random: Random): string {
  let id = '';
  for (let word = 0; word < 4; word += 1)
    id += Math.floor(random() * 0x100000000)
      .toString(16)
      .padStart(8, '0');
  return id;
}
