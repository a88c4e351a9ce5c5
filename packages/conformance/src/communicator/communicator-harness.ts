import type {
  Clock,
  Communicator,
  CommunicatorTrouble,
  LifeId,
  Message,
  NodeInfo,
  OverTransportOptions,
  Sender,
  Transport,
} from '@paxakos/core';
import { ends, expect, until } from '../transport/expect.ts';
import { limited } from '../transport/limited.ts';
import type { CaseTable } from '../transport/run-case.ts';
import type { TransportCapability, TransportFixture } from '../transport/transport-fixture.ts';
import { InterceptingTransport } from './intercepting-transport.ts';
import { bytesIn, channelMessage, textOf } from './messages.ts';

/** A communicator, and everything that it has received. */
export interface RecordingCommunicator {
  readonly info: NodeInfo;
  readonly life: LifeId;
  readonly communicator: Communicator;
  /** The transport of the communicator. It counts frames and can replace them. */
  readonly transport: InterceptingTransport;
  readonly received: Message[];
  readonly troubles: CommunicatorTrouble[];
  /** Called for each message before it is recorded. */
  onMessage: ((message: Message) => void) | undefined;
}

/** The communicator options that a case can set. */
export interface RecordingCommunicatorOptions {
  readonly cluster?: string;
  readonly messageBytesMax?: number;
  /** This communicator's maximum frame size, in bytes. The suite's limit still applies. */
  readonly frameBytesMax?: number;
}

/** The application version that every frame carries. */
export const applicationVersion = 300;

const greetingChannel = 'greeting';

const clock: Clock = {
  now: () => performance.now(),
  after(delayMs, callback) {
    const timer = setTimeout(callback, delayMs);
    return () => clearTimeout(timer);
  },
};

/** Each case's title, test function and required capabilities. */
export type CommunicatorCaseTable = CaseTable<CommunicatorHarness, TransportCapability>;

/** The nodes used by one test case. */
export class CommunicatorHarness implements AsyncDisposable {
  readonly fixture: TransportFixture;
  readonly #create: (transport: Transport, options: OverTransportOptions) => Communicator;
  readonly #frameBytesMax: number;
  readonly #closers: { close(): Promise<void> }[] = [];
  readonly #greeted = new Set<string>();
  /**
   * Every message that `sendUntilReceived` has sent during this test case, so that a late duplicate is not mistaken for a message that was
   * never sent.
   */
  readonly #sent = new Set<string>();
  #greetings = 0;

  constructor(
    fixture: TransportFixture,
    create: (transport: Transport, options: OverTransportOptions) => Communicator,
    frameBytesMax: number = Number.MAX_SAFE_INTEGER,
  ) {
    this.fixture = fixture;
    this.#create = create;
    this.#frameBytesMax = frameBytesMax;
  }

  /** Makes a communicator that is not open yet. */
  async make(id: string, options: RecordingCommunicatorOptions = {}): Promise<RecordingCommunicator> {
    const { cluster = 'main', frameBytesMax = Number.MAX_SAFE_INTEGER, ...rest } = options;
    const { info, transport } = await this.fixture.node(id, cluster);
    const limit = Math.min(frameBytesMax, this.#frameBytesMax);
    const intercepted = new InterceptingTransport(
      limit < Number.MAX_SAFE_INTEGER ? limited(transport, limit) : transport,
    );
    const communicator = this.#create(intercepted, { cluster, clock, ...rest });
    const random = crypto.getRandomValues(new Uint8Array(16));
    const life = Array.from(random, (byte) => byte.toString(16).padStart(2, '0')).join('');
    const member: RecordingCommunicator = {
      info,
      life,
      communicator,
      transport: intercepted,
      received: [],
      troubles: [],
      onMessage: undefined,
    };
    communicator.onTrouble((trouble) => member.troubles.push(trouble));
    this.#closers.push(communicator, transport);
    expect(typeof communicator.setCluster === 'function', 'a communicator with setCluster()');
    return member;
  }

  async open(id: string, options: RecordingCommunicatorOptions = {}): Promise<RecordingCommunicator> {
    const member = await this.make(id, options);
    const deliver = (sender: Sender, message: Message): void => this.#take(member, sender, message);
    await member.communicator.open(member.info, member.life, deliver, applicationVersion);
    return member;
  }

  /** Opens nodes. Resolves when each node has received a message from all other nodes. */
  async openAll<const Ids extends readonly string[]>(
    ids: Ids,
    options: RecordingCommunicatorOptions = {},
  ): Promise<{ [Index in keyof Ids]: RecordingCommunicator }> {
    const members = await Promise.all(ids.map((id) => this.open(id, options)));
    await this.meet(...members);
    return members as { [Index in keyof Ids]: RecordingCommunicator };
  }

  /** Resolves when each member has received a message from all other members. */
  async meet(...members: RecordingCommunicator[]): Promise<void> {
    for (const from of members) for (const to of members) if (from !== to) await this.reach(from, to);
  }

  /** Sends a message repeatedly until it arrives. */
  async reach(from: RecordingCommunicator, to: RecordingCommunicator): Promise<void> {
    this.#greetings += 1;
    const name = `${this.#greetings}`;
    const greeting = channelMessage(greetingChannel, new TextEncoder().encode(name));
    await until(
      () => this.#greeted.has(`${name} at ${to.info.id}`),
      () => `a message from ${from.info.id} arrives at ${to.info.id}`,
      () => from.communicator.send([to.info], greeting),
    );
  }

  /**
   * Sends messages until each receiver has received all of them. Resends only the missing messages. Fails on receiving a message that was
   * never sent.
   */
  async sendUntilReceived(
    from: RecordingCommunicator,
    to: readonly RecordingCommunicator[],
    messages: readonly Message[],
  ): Promise<void> {
    const infos = to.map(({ info }) => info);
    const texts = messages.map(textOf);
    for (const text of texts) this.#sent.add(text);
    const held = new Map(to.map((member) => [member, new Set<string>()]));
    const look = (): void => {
      for (const [member, known] of held) for (const message of member.received.splice(0)) known.add(textOf(message));
    };
    const missing = () =>
      messages.filter((_, index) => to.some((member) => !held.get(member)?.has(texts[index] ?? '')));
    const what = () => `each message arrives unaltered; ${missing().length} are missing, first: ${missing()[0]?.type}`;
    let next = 0;
    let waitMs = 50 + messages.reduce((sum, message) => sum + bytesIn(message), 0) / 10_000;
    await until(
      () => {
        look();
        return missing().length === 0;
      },
      what,
      () => {
        if (Date.now() < next) return;
        waitMs *= 2; // a slow machine must have time to receive the messages before they are sent again
        next = Date.now() + waitMs;
        for (const message of missing()) from.communicator.send(infos, message);
      },
    );
    const unsent = [...held.values()].some((known) => [...known].some((text) => !this.#sent.has(text)));
    expect(!unsent, 'only messages that were sent arrive');
  }

  #take(member: RecordingCommunicator, sender: Sender, message: Message): void {
    if (message.type === 'channel' && message.channel === greetingChannel) {
      this.#greeted.add(`${new TextDecoder().decode(message.bytes)} at ${member.info.id}`);
      return;
    }
    senders.set(message, sender);
    member.onMessage?.(message);
    member.received.push(message);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const closing = Promise.all(this.#closers.map((each) => each.close()));
    try {
      await ends('close at the end of the case', closing);
    } finally {
      await this.fixture[Symbol.asyncDispose]();
    }
  }
}

const senders = new WeakMap<Message, Sender>();

/** Returns the sender of a received message. */
export function senderOf(message: Message): Sender | undefined {
  return senders.get(message);
}
