// Goal: a client that refuses a request itself says truly whether the request may have taken effect (H41). Method: the test is the member and the clock.
import test from 'ava';
import { RequestSender } from '../src/connection/request-sender.ts';

for (const wasSent of [true, false])
  test(`H41: the refusal of a request that was ${wasSent ? 'sent before is' : 'never sent is not'} in doubt`, (t) => {
    const due: (() => void)[] = [];
    const after = (ms: number, call: () => void) => {
      if (ms === 0) due.push(call);
      return () => {};
    };
    const choice = { current: { id: 'm' }, stamp: 1, hear: () => false, onCompleted() {} };
    const ids: number[] = [];
    const sender = new RequestSender(
      { now: () => 0, after } as never,
      () => 0,
      choice as never,
      (_, message) => {
        if (message.type === 'append') ids.push(message.id);
      },
    );
    let isReadable = wasSent;
    sender.refusalAt = () => (isReadable ? undefined : { code: 'PAXAKOS_INVALID', effect: 'none', message: 'long' });
    const ends: unknown[] = [];
    sender.add({
      body: { type: 'append', payload: new Uint8Array() } as never,
      isWaiting: false,
      onAnswer: ({ type }, _, isInDoubt) => void ends.push({ type, isInDoubt }),
      onFailure: () => undefined,
    });
    isReadable = false;
    sender.receive('m', { type: 'status', missing: ids, isServing: true } as never);
    for (const call of due) call();
    t.deepEqual(ends, [{ type: 'failure', isInDoubt: wasSent }]);
    t.is(sender.size, 0);
  });
