import { directory } from './model.ts';
import type { SimulatedDisk } from './simulated-disk.ts';

export const firstSegment = 'log-0000000000000001.seg';
const numberIn = (name: string): number => Number(/\d+/.exec(name)) % Number.MAX_SAFE_INTEGER;
const newestOf = (names: readonly string[], pattern: RegExp): number =>
  Math.max(-1, ...names.filter((name) => pattern.test(name)).map(numberIn));

/** Turns the directory of a closed storage into the one that release 0.5 would have written. */
export async function toVersion1(disk: SimulatedDisk): Promise<void> {
  const first = `${directory}/${firstSegment}`;
  for (const name of await disk.list(directory))
    if (name.endsWith('.state'))
      await disk.rename(`${directory}/${name}`, `${directory}/${name.replace('.state', '.snap')}`);
  if (disk.bytes(first).length === 512) await disk.remove(first);
  else {
    const file = await disk.open(first, 'write');
    await file.write([Uint8Array.of(1)], 8);
    await file.sync();
    await file.close();
  }
  await disk.syncDirectory(directory);
}

/** Returns what release 0.5 does: it begins with its newest `.snap` file, or else with the first segment. */
export async function verdictOfOlder(disk: SimulatedDisk): Promise<'opens' | 'refuses' | 'misreads'> {
  const names = await disk.list(directory).catch((): string[] => []);
  const [seen, newest] = [newestOf(names, /\.snap$/), newestOf(names, /\.(snap|state)$/)];
  const isFenced = names.includes(firstSegment) && disk.bytes(`${directory}/${firstSegment}`)[8] === 8;
  if (seen === newest) return isFenced ? 'refuses' : 'opens';
  return seen <= 0 && isFenced ? 'refuses' : 'misreads';
}
