// Goal: the transport suite detects a transport that behaves wrongly while its bus is down or does not answer, and a correct
// transport passes.
import type { NodeInfo, Transport, TransportTrouble } from '@paxakos/core/contracts';
import test from 'ava';
import { eventTimeout } from '../../src/transport/expect.ts';
import { type TransportCapability, transportCases } from '../../src/transport/index.ts';
import { type Fault, mustFail } from '../broken-fixture.ts';
import { type Broker, brokeredFixture } from '../brokered-fixture.ts';

const capabilities: readonly TransportCapability[] = [
  'ordered',
  'multiCluster',
  'resources',
  'memory',
  'reportsBusLoss',
  'pausesBus',
  'remote',
];

type MakeFault = (broker: Broker) => Fault;

/** Changes the trouble that the listener receives. */
function tells(change: (trouble: TransportTrouble) => TransportTrouble | undefined): MakeFault {
  return () => (inner) => ({
    onTrouble(listener) {
      inner.onTrouble?.((trouble) => {
        const told = change(trouble);
        if (told !== undefined) listener(told);
      });
    },
  });
}

/** Calls `act` for each frame. The frame is sent only if `act` calls `send`. */
function sends(act: (broker: Broker, send: () => void, frame: Uint8Array, to: readonly NodeInfo[]) => void): MakeFault {
  return (broker) => (inner) => ({
    send: (receivers, frame) => act(broker, () => inner.send(receivers, frame), frame, receivers),
  });
}

const early: MakeFault = () => (inner) => ({
  onTrouble(listener) {
    inner.onTrouble?.((trouble) => {
      listener(trouble);
      if (trouble.type === 'disconnected') listener({ type: 'reconnected' });
    });
  },
});

const neverBack: MakeFault = () => (inner) => {
  let isGone = false;
  return {
    send(receivers, frame) {
      if (!isGone) inner.send(receivers, frame);
    },
    onTrouble(listener) {
      inner.onTrouble?.((trouble) => {
        isGone ||= trouble.type === 'disconnected';
        listener(trouble);
      });
    },
  };
};

const waits = sends((broker, send) => {
  const end = performance.now() + (broker.isUp ? 0 : 0.3);
  while (performance.now() < end);
  send();
});

/** Keeps the frames that are sent while the bus is down, and sends them again once the bus is back. */
const sendsLate: MakeFault = (broker) => (inner) => {
  const kept: (() => void)[] = [];
  return {
    send(receivers, frame) {
      inner.send(receivers, frame);
      if (!broker.isUp && frame.length > 3) kept.push(() => inner.send(receivers, frame));
      else if (broker.isUp) for (const send of kept.splice(0)) send();
    },
  };
};

const keeps = (when: (broker: Broker) => boolean): MakeFault => {
  const kept: Uint8Array[] = [];
  return sends((broker, send, frame) => {
    if (when(broker)) kept.push(frame);
    send();
  });
};

const hoards: MakeFault = () => {
  const kept: Uint8Array[] = [];
  return (inner) => ({
    send(receivers, frame) {
      if (frame.length > 1_000_000) kept.push(frame);
      inner.send(receivers, frame);
    },
  });
};

const throwsDown = sends((broker, send) => {
  if (!broker.isUp) throw new Error('no connection');
  send();
});

const opensDown: MakeFault = () => (inner) => ({
  open: (self, deliver, cluster) => inner.open(self, deliver, cluster).catch(() => {}),
});

const closeHangs: MakeFault = (broker) => (inner: Transport) => ({
  close: () => (broker.isUp ? inner.close() : new Promise(() => {})),
});

let starved = false;
const starves = sends((_, send, frame) => {
  starved ||= frame.length > 1_000_000;
  if (!starved) send();
});

const givesUp: MakeFault = () => (inner) => {
  let sent = 0;
  return {
    send(receivers, frame) {
      if (frame.length > 1_000_000) sent += 1;
      inner.send(
        receivers.filter(({ id }) => id !== 'r' || sent < 100),
        frame,
      );
    },
  };
};
const giveUpAfter = (): MakeFault => () => (inner) => {
  let sent = 0;
  return {
    send(receivers, frame) {
      if (receivers.length === 2) sent += 1; // the former process of `r` is gone by then
      inner.send(
        receivers.filter(({ id }) => id !== 'r' || sent === 0),
        frame,
      );
    },
  };
};

/** The event timeout for the cases that must pass, in ms. It is long enough for a busy machine. */
const fullTimeoutMs = eventTimeout.ms;

const lost = /return of the bus/;
const down = /each dropped frame is reported/;
const paused = /bus is paused/;

/**
 * Each row has a name, the fault, and patterns for the title of the case that must fail and for its message. Cases that measure
 * time or memory run alone.
 */
const faults: [name: string, fault: MakeFault, title: RegExp, failure: RegExp, runsAlone?: 'alone'][] = [
  [
    'does not report the loss of the bus',
    tells((told) => (told.type === 'disconnected' ? undefined : told)),
    lost,
    /loss of/,
  ],
  [
    'reports the loss of the bus as the loss of a peer',
    tells((told) => (told.type === 'disconnected' ? { ...told, peer: 'b' } : told)),
    lost,
    /loss of/,
  ],
  [
    'does not report the return of the bus',
    tells((told) => (told.type === 'reconnected' ? undefined : told)),
    lost,
    /return of/,
  ],
  ['reports the return of the bus too early', early, lost, /not reported as reconnected/],
  ['never sends again after the loss of the bus', neverBack, lost, /a frame from/],
  ['never sends again after the loss of the bus under load', neverBack, /under load/, /flow again/],
  ['throws while the bus is down', throwsDown, /under load/, /no connection/],
  [
    'does not report dropped frames',
    tells((told) => (told.type === 'dropped' ? undefined : told)),
    down,
    /reported as dropped/,
  ],
  [
    'counts each dropped frame twice',
    tells((told) => ({ ...told, ...(told.count ? { count: 2 } : {}) })),
    down,
    /reported twice/,
  ],
  ['waits in send while the bus is down', waits, down, /do not block/, 'alone'],
  ['sends old frames once the bus is back', sendsLate, down, /arrive later/, 'alone'],
  ['keeps frames while the bus is down', keeps(({ isUp }) => !isUp), /down use bounded/, /are not kept/, 'alone'],
  ['keeps frames while the bus is paused', keeps(({ isPaused }) => isPaused), paused, /are not kept/, 'alone'],
  [
    'does not report frames that a paused bus does not accept',
    tells((told) => (told.type === 'dropped' ? undefined : told)),
    paused,
    /does not accept/,
  ],
  ['opens while the bus is down', opensDown, /open rejects while/, /rejects with a TransportError/],
  ['cannot close while the bus is down', closeHangs, /close does not wait/, /close while the bus is down: /],
  ['keeps frames for a peer that stops reading', hoards, /stops reading/, /are not kept/, 'alone'],
  ['sends to no peer while one peer has stopped reading', starves, /stops reading/, /other peers get their frames/],
  ['gives up on a peer that stops reading', givesUp, /stops reading/, /another process and returns/, 'alone'],
  ['gives up on a peer that was killed', giveUpAfter(), /killed and restarted/, /another process and returns/],
];

for (const [name, fault, title, failure, runsAlone] of faults) {
  const bind = runsAlone === 'alone' ? test.serial : test;
  bind(`the suite detects a transport that ${name}`, (t) =>
    mustFail(
      t,
      transportCases(() => brokeredFixture(fault), capabilities),
      title,
      failure,
    ),
  );
}

for (const each of transportCases(() => brokeredFixture(), capabilities)) {
  const isOfBus = each.requires.some((capability) => ['reportsBusLoss', 'pausesBus', 'remote'].includes(capability));
  if (!isOfBus) continue;
  test.serial(`a correct transport passes: ${each.title}`, (t) => {
    eventTimeout.ms = fullTimeoutMs;
    return t.notThrowsAsync(each.run());
  });
}
