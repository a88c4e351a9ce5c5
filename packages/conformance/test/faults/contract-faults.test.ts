// Goal: the transport suite also detects transports that break the details of the contract, such as the rules for names, receiver
// lists, limits and listeners.
import type { Transport } from '@paxakos/core/contracts';
import test from 'ava';
import { transportCases } from '../../src/transport/index.ts';
import { allCapabilities, brokenFixture, type Fault, type Mangle, mustFail } from '../broken-fixture.ts';

const faultless: Fault = () => ({});

const refusesNobody: Fault = (inner) => ({
  send(receivers, frame) {
    if (receivers.length === 0) throw new Error('no receivers');
    inner.send(receivers, frame);
  },
});

const empties: Fault = (inner) => ({
  send(receivers, frame) {
    inner.send([...receivers], frame);
    (receivers as unknown[]).length = 0;
  },
});

const looksLater: Fault = (inner) => ({
  send: (receivers, frame) => queueMicrotask(() => inner.send(receivers, frame)),
});

const opensAgain: Fault = (inner) => {
  let opening: Promise<void> | undefined;
  return {
    open(self, deliver, cluster) {
      opening ??= inner.open(self, deliver, cluster);
      return opening;
    },
  };
};

const opensClosed: Fault = (inner) => ({
  open: (self, deliver, cluster) =>
    inner.open(self, deliver, cluster).catch((error: unknown) => {
      if (self.id !== 'c') throw error;
    }),
});

const shrinks: Fault = (inner) => {
  let looks = 0;
  return {
    get frameBytesMax() {
      looks += 1;
      return inner.frameBytesMax - looks;
    },
  };
};

const noLimit: Fault = () => ({ frameBytesMax: Number.POSITIVE_INFINITY });

function tellsAtOnce(trouble: object): Fault {
  return (inner) => {
    let tell: ((trouble: never) => void) | undefined;
    return {
      send(receivers, frame) {
        inner.send(receivers, frame);
        if (frame.length > 3) tell?.(trouble as never);
      },
      onTrouble(listener) {
        tell = listener;
      },
    };
  };
}

const mixes: Fault = (inner) => ({ open: (self, deliver) => inner.open(self, deliver, 'all') });
const mixesCase: Fault = (inner) => ({
  open: (self, deliver, cluster) => inner.open(self, deliver, cluster.toLowerCase()),
});

/** Frames for several receivers go over another network, which all clusters share. */
function mixesSeveral(): (id: string, inner: Transport, other: Transport) => Transport {
  return (_, inner, other) => ({
    frameBytesMax: inner.frameBytesMax,
    async open(self, deliver, cluster) {
      await inner.open(self, deliver, cluster);
      await other.open(self, deliver, 'all');
    },
    send: (receivers, frame) => (receivers.length > 1 ? other : inner).send(receivers, frame),
    async close() {
      await inner.close();
      await other.close();
    },
  });
}

const byId = new Map<string, Transport[]>();
const closesNamesakes: Fault = (inner) => ({
  open(self, deliver, cluster) {
    byId.set(self.id, [...(byId.get(self.id) ?? []), inner]);
    return inner.open(self, deliver, cluster);
  },
  async close() {
    for (const all of byId.values()) if (all.includes(inner)) for (const each of all) await each.close();
  },
});

/** Carries at most one frame per millisecond, and fewer on a slow machine. */
const isSlow: Fault = (inner) => {
  const waiting: (() => void)[] = [];
  const timer = setInterval(() => waiting.shift()?.(), 1);
  return {
    send(receivers, frame) {
      const copy = Uint8Array.from(frame);
      waiting.push(() => inner.send([...receivers], copy));
    },
    async close() {
      clearInterval(timer);
      await inner.close();
    },
  };
};

/** Each row has a name, the fault, and patterns for the title of the case that must fail and for its message. */
const faults: [name: string, fault: Fault, title: RegExp, failure: RegExp, mangle?: Mangle][] = [
  ['refuses an empty list of receivers', refusesNobody, /may be empty/, /no receivers/],
  ['changes the list of receivers', empties, /stays unchanged/, /read only/],
  ['reads the list of receivers after send has returned', looksLater, /change to the receiver list/, /frames go to/],
  ['carries only a tenth of the frames', isSlow, /10,000 frames a second/, /9,000 of 10,000/],
  ['can be opened twice', opensAgain, /open rejects/, /when called again/],
  ['can be opened after close', opensClosed, /open rejects/, /after close/],
  ['changes frameBytesMax', shrinks, /does not change after open/, /stays the same/],
  ['has an infinite frameBytesMax', noLimit, /does not change after open/, /positive integer/],
  [
    'does not catch an error that a listener throws',
    tellsAtOnce({ type: 'dropped', count: 1 }),
    /onTrouble listener/,
    /thrown by the onTrouble listener/,
  ],
  [
    'reports dropped frames without a count',
    tellsAtOnce({ type: 'dropped' }),
    /arrive in order/,
    /well-formed; dropped has/,
  ],
  ['reports an unknown type of trouble', tellsAtOnce({ type: 'lost' }), /arrive in order/, /well-formed; its type/],
  ['delivers frames to other clusters', mixes, /from each other$/, /only its own|a frame from/],
  ['ignores the case of cluster names', mixesCase, /name of a cluster/, /receives its frame|only its own/],
  ['closes nodes with the same id in other clusters', closesNamesakes, /namesake/, /a frame from/],
  ['ignores the case of ids', faultless, /node id may/, /only its own|receives its frame/, (id) => id.toLowerCase()],
  ['trims ids', faultless, /node id may/, /only its own|receives its frame/, (id) => id.trim()],
  ['truncates ids', faultless, /node id may/, /only its own|receives its frame/, (id) => id.slice(0, 254)],
  ['normalises ids', faultless, /node id may/, /only its own|receives its frame/, (id) => id.normalize('NFC')],
];

for (const [name, fault, title, failure, mangle] of faults) {
  test(`the suite detects a transport that ${name}`, (t) =>
    mustFail(
      t,
      transportCases(() => brokenFixture(fault, mangle), allCapabilities),
      title,
      failure,
    ));
}

test('the suite detects a transport that leaks multi-receiver frames to other clusters', (t) => {
  const create = () => {
    const [one, other] = [brokenFixture(faultless), brokenFixture(faultless)];
    const node = async (id: string) => {
      const nodes = [await one.node(id), await other.node(id)] as const;
      return { info: { id }, transport: mixesSeveral()(id, nodes[0].transport, nodes[1].transport) };
    };
    return { ...one, node };
  };
  return mustFail(t, transportCases(create, allCapabilities), /several receivers/, /stays in its cluster|arrives/);
});

test('the suite detects a transport that joins the cluster name and the node id without escaping them', (t) => {
  const create = () => {
    const fixture = brokenFixture(faultless);
    const node = async (id: string, cluster = 'main') => {
      const name = (each: string) => `${cluster}.${each}`;
      const { transport } = await fixture.node(name(id));
      const joined: Transport = {
        frameBytesMax: transport.frameBytesMax,
        open: (self, deliver) => transport.open({ id: name(self.id) }, deliver, 'all'),
        send: (receivers, frame) =>
          transport.send(
            receivers.map((to) => ({ id: name(to.id) })),
            frame,
          ),
        close: () => transport.close(),
      };
      return { info: { id }, transport: joined };
    };
    return { ...fixture, node };
  };
  return mustFail(t, transportCases(create, allCapabilities), /never confused/, /only its own|receives its frame/);
});
