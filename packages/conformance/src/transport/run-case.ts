import { within } from './expect.ts';

/** The time limit of a whole case, in ms. It is much longer than `eventTimeout.ms`, the limit for each expected event. */
const caseMsMax = 600_000;

/** Runs a test case, then disposes of its harness. If both steps fail, rejects with the test case's error. */
export async function runCase<Harness extends AsyncDisposable>(
  title: string,
  harness: Harness,
  work: (harness: Harness) => Promise<void>,
): Promise<void> {
  try {
    await within(caseMsMax, title, work(harness));
  } catch (error) {
    await dispose(harness).catch(() => {});
    throw error;
  }
  await dispose(harness);
}

async function dispose(harness: AsyncDisposable): Promise<void> {
  await harness[Symbol.asyncDispose]();
}
