import { type Caller, turn } from './shelf.ts';

/** The ordinary work of a process, which no heavy caller may harm: it holds a lock, writes, and watches. */
export async function settle(it: Caller, name: string) {
  const lock = await it.locks.take(name);
  let beats = 0;
  await it.maps.beats.set(name, beats);
  const [key, page] = [it.maps.beats.watch(name), it.watch('page', { key: name })];
  await Promise.all([key.next(), page.next()]);
  let nextPage = page.next();
  /** Rejects unless a write arrives at its watch, and the lock is still held. */
  const beat = async (): Promise<void> => {
    await it.maps.beats.set(name, ++beats);
    const { value: change } = await key.next();
    if (change?.value !== beats) throw new Error(`the watch of ${name} has yielded ${JSON.stringify(change)}`);
    lock.signal.throwIfAborted();
  };
  /** Does the same for an entry and the watch of a query. That changes the results of all other such watches. */
  const check = async (): Promise<void> => {
    const turns = Number(await (await it.append(turn())).applied());
    for (let seen = -1; seen < turns; nextPage = page.next()) seen = (await nextPage).value.turns;
    await beat();
  };
  await check();
  return { beat, check };
}

export type Resident = Awaited<ReturnType<typeof settle>>;

/** Lets a resident write, with pauses, until `work` has settled. */
export async function beside<Result>(
  resident: Resident,
  work: Promise<Result>,
  pause: () => Promise<unknown>,
): Promise<Result> {
  let isOver = false;
  const beating = async (): Promise<void> => {
    for (; !isOver; await pause()) await resident.beat();
  };
  const ended = work.finally(() => {
    isOver = true;
  });
  return (await Promise.all([ended, beating()]))[0];
}
