// Goal: a block of the event loop does not end the wait for a directory. Method: real directories, and a clock that jumps.
import { fakeBlocks, livenessMs } from '@paxakos/testing';
import test from 'ava';
import { fsStorage } from '../../src/index.ts';
import { temporaryDirectory } from '../temporary-directory.ts';

const block = fakeBlocks();

test.serial('wait: a holder in the same process has its time to close after a block', async (t) => {
  const directory = await temporaryDirectory(t);
  const holder = fsStorage({ directory, segmentBytes: 4_096 });
  await holder.open();
  const waiter = fsStorage({
    directory,
    segmentBytes: 4_096,
    wait: { msMax: livenessMs, onWait: () => void closing() },
  });
  const closing = async (): Promise<void> => {
    block(livenessMs * 2);
    await new Promise((resolve) => setTimeout(resolve, 500));
    await holder.close();
  };
  await t.notThrowsAsync(waiter.open());
  await waiter.close();
});
