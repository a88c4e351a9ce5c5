// Goal: a block of the event loop does not make a start blame the member module. Method: a real module, and a clock that jumps.
import { fakeBlocks } from '@paxakos/testing';
import test from 'ava';
import { loadMember } from '../../src/member/load-member.ts';

test.serial('member: the module loads although a block outlasts its 60 s', async (t) => {
  const block = fakeBlocks();
  const loading = loadMember(new URL('../bank.js', import.meta.url));
  block(61_000);
  await t.notThrowsAsync(loading);
});
