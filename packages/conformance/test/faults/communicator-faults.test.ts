// Goal: the communicator suite detects every fault. Method: each communicator below has a fault, and must fail the case that is in
// the same row of the table.
import {
  type Communicator,
  type Message,
  type OverTransportOptions,
  overTransport,
  type Transport,
} from '@paxakos/core';
import test from 'ava';
import { communicatorCases } from '../../src/communicator/index.ts';
import { allCapabilities, broken, brokenFixture, mustFail } from '../broken-fixture.ts';

type Make = (transport: Transport, options: OverTransportOptions) => Communicator;
type DeliverMessage = Parameters<Communicator['open']>[2];

/** A communicator that changes the messages it delivers. */
function delivers(change: (deliver: DeliverMessage) => DeliverMessage): Make {
  return (transport, options) => {
    const inner = overTransport(transport, options);
    return changed(inner, { open: (self, life, deliver) => inner.open(self, life, change(deliver)) });
  };
}

/** Returns a communicator with some of its methods replaced. */
function changed(inner: Communicator, methods: Partial<Communicator>): Communicator {
  return {
    open: (self, life, deliver) => inner.open(self, life, deliver),
    setCluster: (cluster) => inner.setCluster(cluster),
    send: (receivers, message) => inner.send(receivers, message),
    onTrouble: (listener) => inner.onTrouble(listener),
    onTransfer: (listener) => inner.onTransfer(listener),
    close: () => inner.close(),
    ...methods,
  };
}

/** A communicator whose transport changes the frames it delivers. */
function takes(change: (deliver: (frame: Uint8Array) => void) => (frame: Uint8Array) => void): Make {
  return (transport, options) =>
    overTransport(
      broken(transport, (inner) => ({ open: (self, deliver, cluster) => inner.open(self, change(deliver), cluster) })),
      options,
    );
}

const isLong = (frame: Uint8Array) => frame.length > 1_000;

const forgets = delivers((deliver) => (sender, message) => {
  deliver(sender, message.type === 'founded' ? { ...message, receiver: undefined } : message);
});
const cuts = delivers((deliver) => (sender, message) => {
  const isHuge = message.type === 'propose' && (message.entries[0]?.bytes.length ?? 0) > 5_000_000;
  if (!isHuge) deliver(sender, message);
});
const misnames = delivers((deliver) => (sender, message) => {
  deliver({ ...sender, id: sender.id.toUpperCase() }, message);
});
const repeats = delivers((deliver) => (sender, message) => {
  deliver(sender, message);
  deliver(sender, message);
});
const alters = delivers((deliver) => (sender, message) => {
  if (message.type === 'propose') message.entries[0]?.bytes.fill(1, 400);
  deliver(sender, message);
});
const delays = delivers((deliver) => (sender, message) => {
  const isLate = message.type === 'channel' && message.bytes.length > 10_000;
  if (isLate) setTimeout(() => deliver(sender, message), 1);
  else deliver(sender, message);
});
const stumbles = delivers((deliver) => {
  let hasThrown = false;
  return (sender, message) => {
    if (hasThrown) return;
    try {
      deliver(sender, message);
    } catch {
      hasThrown = true;
    }
  };
});

/** Delivers the last message again, a moment after `close`. */
const late: Make = (transport, options) => {
  const inner = overTransport(transport, options);
  let repeat = (): void => {};
  return changed(inner, {
    open: (self, life, deliver) =>
      inner.open(self, life, (sender, message) => {
        repeat = () => deliver(sender, message);
        deliver(sender, message);
      }),
    async close() {
      await inner.close();
      setTimeout(repeat, 20);
    },
  });
};

const toItself: Make = (transport, options) => {
  const inner = overTransport(transport, options);
  let own: (message: Message) => void = () => {};
  let id = '';
  return changed(inner, {
    open(self, life, deliver) {
      id = self.id;
      own = (message) => deliver({ id, life, cluster: undefined }, message);
      return inner.open(self, life, deliver);
    },
    send(receivers, message) {
      inner.send(receivers, message);
      if (receivers.some((each) => each.id === id)) own(message);
    },
  });
};

const oneByOne: Make = (transport, options) => overTransport(transport, { ...options, defer: (flush) => flush() });

const encodesLater: Make = (transport, options) => {
  const inner = overTransport(transport, options);
  return changed(inner, {
    send: (receivers, message) => void setTimeout(() => inner.send(receivers, message)),
  });
};

const chokes = takes((deliver) => {
  let frames = 0;
  return (frame) => {
    frames += isLong(frame) ? 1 : 0;
    if (frames < 10) deliver(frame);
  };
});

const hoards = takes((deliver) => {
  const kept: Uint8Array[] = [];
  return (frame) => {
    if (isLong(frame)) kept.push(Uint8Array.from(frame));
    deliver(frame);
  };
});

const madeUp: Message = { type: 'channel', channel: 'made up', bytes: new Uint8Array(1) };
const believes: Make = (transport, options) => {
  let believe = (): void => {};
  const inner = overTransport(
    broken(transport, (bus) => ({
      open: (self, deliver, cluster) =>
        bus.open(
          self,
          (frame) => {
            if (frame[0] !== 0x50) believe();
            deliver(frame);
          },
          cluster,
        ),
    })),
    options,
  );
  return changed(inner, {
    open(self, life, deliver) {
      believe = () => deliver({ id: 'a', life, cluster: undefined }, madeUp);
      return inner.open(self, life, deliver);
    },
  });
};

const silent: Make = (transport, options) => changed(overTransport(transport, options), { onTrouble: () => {} });

const waits: Make = (transport, options) => {
  const inner = overTransport(transport, options);
  return changed(inner, {
    send(receivers, message) {
      const end = performance.now() + (receivers.some(({ id }) => id === 'x') ? 0.3 : 0);
      while (performance.now() < end);
      inner.send(receivers, message);
    },
  });
};

const mixes: Make = (transport, options) => overTransport(transport, { ...options, cluster: 'all' });

/** Opens each node only once, as if its peers did not notice that it has restarted. */
function opensOnce(): Make {
  const opened = new Set<string>();
  return (transport, options) => {
    const inner = overTransport(transport, options);
    return changed(inner, {
      async open(self, life, deliver) {
        if (!opened.has(self.id)) await inner.open(self, life, deliver);
        opened.add(self.id);
      },
    });
  };
}

const opensAgain: Make = (transport, options) => {
  const inner = overTransport(transport, options);
  let opening: Promise<void> | undefined;
  return changed(inner, {
    open(self, life, deliver) {
      opening ??= inner.open(self, life, deliver);
      return opening;
    },
  });
};

/**
 * Each row has a name, the fault, and patterns for the title of the case that must fail and for its message. Cases that measure
 * time or memory run alone.
 */
const faults: [name: string, make: Make, title: RegExp, failure: RegExp, runsAlone?: 'alone'][] = [
  ['drops a field of a message', forgets, /every type/, /arrives unaltered/],
  ['loses huge messages', cuts, /16 MiB/, /arrives unaltered/],
  ['reports the wrong sender', misnames, /version of its sender/, /id and life of its sender/],
  ['delivers messages to their sender', toItself, /nobody else/, /never delivered to its sender/],
  ['sends messages one by one', oneByOne, /share frames/, /100 frames were sent/],
  ['lets short messages overtake long ones', delays, /in order/, /in the order sent/],
  ['encodes a message only after send has returned', encodesLater, /change to the bytes/, /has no effect/],
  ['delivers nothing more after a lost chunk', chokes, /loses a chunk/, /arrives unaltered/],
  ['alters messages that arrive in chunks', alters, /only if they are complete/, /delivered message is complete/],
  ['delivers messages twice', repeats, /any order/, /delivered once/],
  ['alters messages whose chunks arrive in any order', alters, /any order/, /is unaltered/],
  ['ignores a sender that restarted', opensOnce(), /from before a restart/, /from a arrives at b/],
  ['keeps incomplete messages forever', hoards, /incomplete messages/, /are not kept/, 'alone'],
  ['accepts random frames', believes, /random frame is refused/, /are refused/],
  ['does not report refused frames', silent, /random frame is refused/, /is reported/],
  ['delivers nothing more after a receiver has thrown', stumbles, /throws does not stop/, /receiver has thrown/],
  ['waits for an absent peer', waits, /absent peer/, /do not block/, 'alone'],
  ['delivers messages to other clusters', mixes, /from each other/, /stays in its cluster|arrive in both/],
  ['loses contact with a node that restarts', opensOnce(), /restarts with the same id/, /a message from/],
  ['delivers after close', late, /delivered after close/, /delivered after close/],
  ['can be opened twice', opensAgain, /open rejects/, /when called again/],
];

for (const [name, make, title, failure, runsAlone] of faults) {
  const bind = runsAlone === 'alone' ? test.serial : test;
  bind(`the suite detects a communicator that ${name}`, (t) => {
    const cases = communicatorCases(() => brokenFixture(() => ({})), allCapabilities, { communicator: make });
    return mustFail(t, cases, title, failure);
  });
}
