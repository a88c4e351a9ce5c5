import type { Channel, NodeId, NodeInfo } from '@paxakos/core/contracts';
import { type InternalHost, unlessMalformed } from '@paxakos/core/internal';
import { ByteReader, ByteWriter, pause, whenAborted } from '@paxakos/core/plugin-kit';
import { readCodeUnits, writeCodeUnits } from '@paxakos/errors/internal';

/** The types of entries that a state handles; `undefined` if it does not list them. */
export type HandledTypes = readonly string[] | undefined;

/** Tells another member which entry types the sender handles. With `isQuestion`, the receiver replies with its own types. */
export interface TypesMessage {
  readonly isQuestion: boolean;
  readonly types: HandledTypes;
}

const version = 1;
/** A member gets this many questions, with this pause in milliseconds, before it counts as silent. */
const questionsMax = 5;
const pauseMs = 200;

export function encodeTypesMessage({ isQuestion, types }: TypesMessage): Uint8Array {
  const writer = new ByteWriter();
  for (const byte of [version, Number(isQuestion), Number(types !== undefined)]) writer.u8(byte);
  for (const type of types ?? []) writeCodeUnits(writer, type);
  return writer.copy();
}

export function decodeTypesMessage(bytes: Uint8Array): TypesMessage | undefined {
  const reader = new ByteReader();
  return unlessMalformed(() => {
    reader.open(bytes, 1);
    const [isQuestion, isListed] = [reader.boolean(), reader.boolean()];
    const types: string[] = [];
    while (reader.remaining > 0) types.push(readCodeUnits(reader));
    return { isQuestion, types: isListed ? types : undefined };
  });
}

/**
 * Knows which types of entries each member handles. A type counts only if the member's standbys, the processes that could take over as that member,
 * handle it too (H106). Each member tells the others its types when it starts, when they change, and whenever it is asked.
 */
export class PeerTypes {
  readonly #host: InternalHost;
  #own: HandledTypes;
  readonly #channel: Channel;
  /** The last answer of each member. It is kept while that member is down, because the member may return with the same code. */
  readonly #heard = new Map<NodeId, HandledTypes>();

  constructor(host: InternalHost, ofCode: HandledTypes) {
    this.#host = host;
    const { standbys } = host;
    const common = (): HandledTypes => ofCode?.filter((type) => standbys.all.every((each) => each.handles(type)));
    this.#own = common();
    const unwatch = standbys.onChange(() => this.#revise(common()));
    whenAborted(host.signal, unwatch);
    const format = host.format('entryTypes', version);
    this.#channel = host.channel('types');
    this.#channel.onMessage((sender, bytes) => {
      const message = format.accepts(sender.id, bytes[0]) ? decodeTypesMessage(bytes) : undefined;
      if (message === undefined || !host.node.members.all.some(({ id }) => id === sender.id)) return;
      this.#heard.set(sender.id, message.types);
      if (message.isQuestion) this.#channel.send([sender], encodeTypesMessage({ isQuestion: false, types: this.#own }));
    });
    host.poll(async () => {
      // A node drops these messages until it belongs to a cluster.
      if (host.node.clusterId === undefined) return pauseMs;
      await this.#askUnheard();
      return undefined;
    });
  }

  /**
   * Resolves to the members that do not handle `type`, after at most a second. A member that is down and has never answered does not count,
   * because an outage must not block a rare type. A member that runs but does not answer has no member definition, and counts if
   * `needsDefinition` is true.
   */
  async lacking(type: string, needsDefinition: boolean): Promise<readonly NodeId[]> {
    const { node } = this.#host;
    const typesOf = (id: NodeId): HandledTypes => (id === node.id ? this.#own : this.#heard.get(id));
    const older = (): NodeInfo[] => node.members.all.filter(({ id }) => typesOf(id)?.includes(type) === false);
    const known = older();
    // Refuse at once, because the application's later entries wait behind this one. Also ask again, so that the next attempt has fresh answers.
    if (known.length > 0) {
      this.#question(known);
      return known.map(({ id }) => id);
    }
    const hasUnheard = node.members.all.some(({ id }) => id !== node.id && !this.#heard.has(id));
    const checking = needsDefinition && hasUnheard ? node.health() : undefined;
    const [unheard, health] = await Promise.all([this.#askUnheard(), checking]);
    const runs = (id: NodeId): boolean => health?.members.some((each) => each.id === id && each.hasAnswered) === true;
    return [...older().map(({ id }) => id), ...unheard.filter(runs)];
  }

  #revise(types: HandledTypes): void {
    if (JSON.stringify(types) === JSON.stringify(this.#own)) return;
    this.#own = types;
    this.#question(this.#host.node.members.all);
  }

  #question(members: readonly NodeInfo[]): void {
    const others = members.filter(({ id }) => id !== this.#host.node.id);
    this.#channel.send(others, encodeTypesMessage({ isQuestion: true, types: this.#own }));
  }

  /** Asks the members that have never answered, and resolves to those that stay silent. */
  async #askUnheard(): Promise<readonly NodeId[]> {
    const { clock, node, signal } = this.#host;
    for (let questions = 0; ; questions += 1) {
      const unheard = node.members.all.filter(({ id }) => id !== node.id && !this.#heard.has(id));
      if (unheard.length === 0 || questions === questionsMax) return unheard.map(({ id }) => id);
      this.#question(unheard);
      await pause(clock, pauseMs, signal);
    }
  }
}
