import { isText } from '../../bytes/utf8.ts';
import { TroubleCounter } from '../../communicator/trouble-counter.ts';
import type { Format, Message, NodeId, Sender } from '../../contracts/index.ts';
import { InvalidError, UpgradeError } from '../../contracts/index.ts';
import { formatNameBytesMax, formatsMax } from '../../plugin-kit/format-exchange.ts';
import { checkedInteger, FormatExchange, formatsChannel, unknownVersionText } from '../../plugin-kit/index.ts';
import type { MemberVersions } from './member-versions.ts';
import type { NodeParts } from './node-parts.ts';

/** Knows which versions of each format this node and the other members read. */
export class MemberFormats {
  readonly #parts: NodeParts;
  readonly #versions: MemberVersions;
  readonly #exchange: FormatExchange;
  readonly #troubles: TroubleCounter;
  /** The versions that the code of this node reads. The `formatVersionMax` option lowers only those that it tells its peers. */
  readonly #readable = new Map<string, number>();

  constructor(parts: NodeParts, versions: MemberVersions) {
    const { communicator, options, view } = parts;
    this.#parts = parts;
    this.#versions = versions;
    this.#troubles = new TroubleCounter(parts.onTrouble);
    this.#exchange = new FormatExchange(options.clock, (id, bytes) =>
      communicator.send(view.addresses.resolve([view.nodeOf(id)]), { type: 'channel', channel: formatsChannel, bytes }),
    );
    for (const [name, version] of Object.entries(options.state.formats ?? {})) this.declare(name, version);
  }

  /** Declares that this node reads a format up to `version`, and returns the format. */
  declare(name: string, version = 1): Format {
    if (!isText(name, formatNameBytesMax))
      throw new InvalidError('format: name', name, `pass a string of 1 to ${formatNameBytesMax} bytes`);
    checkedInteger(`format ${name}: version`, version, 1, 254);
    if (!this.#readable.has(name) && this.#readable.size >= formatsMax)
      throw new InvalidError('format: name', name, `a node has at most ${formatsMax} formats; use fewer`);
    this.#readable.set(name, Math.max(version, this.#readable.get(name) ?? 1));
    this.#exchange.declare(name, Math.min(version, this.#parts.options.formatVersionMax));
    const readBy = (member: NodeId): number => this.#versionOf(member, name) ?? 1;
    const readByAll = (): number => Math.min(this.#exchange.own(name), ...this.#versions.started.map(readBy));
    return {
      get readByAll() {
        return readByAll();
      },
      readBy,
      refusalOf: (needed, what) => this.#refusalOf(name, needed, what),
      accepts: (sender, given) => this.#accepts(name, sender, given),
    };
  }

  /** Records a message. Returns true if it belongs to the exchange of formats, and to nothing else. */
  note(sender: Sender, message: Message): boolean {
    const isOwn = message.type === 'channel' && message.channel === formatsChannel;
    if (!isOwn && this.#exchange.isSettled(sender)) return false;
    const { audience, clusterId } = this.#parts.view;
    const isMember = (node: NodeId): boolean => audience.some(({ id }) => id === node);
    const isPeer = sender.cluster === clusterId && isMember(sender.id);
    if (isPeer) this.#exchange.forget(isMember);
    // A client may ask before it knows the id of the cluster.
    if (isOwn && (sender.cluster ?? clusterId) === clusterId) this.#exchange.receive(sender, message.bytes, isPeer);
    else if (isPeer) this.#exchange.note(sender);
    return isOwn;
  }

  #versionOf(member: NodeId, name: string): number | undefined {
    const own = this.#exchange.own(name);
    const version = member === this.#parts.view.self.id ? own : this.#exchange.versionOf(member, name);
    return version && Math.min(version, own);
  }

  #refusalOf(name: string, needed: number, what: string): UpgradeError | undefined {
    const older = new Map<NodeId, number | undefined>();
    for (const id of new Set([this.#parts.view.self.id, ...this.#versions.started])) {
      const version = this.#versionOf(id, name);
      if ((version ?? 1) < needed) older.set(id, version);
    }
    if (older.size === 0) return undefined;
    // Each answer to a probe leads to a question.
    this.#versions.probe([...older.keys()]);
    return new UpgradeError(what, needed, older, name);
  }

  #accepts(name: string, sender: NodeId, version: number | undefined): boolean {
    const own = this.#readable.get(name) ?? 1;
    if (version === undefined || version === 0) return false;
    if (version <= own) return true;
    this.#troubles.count('refused', `a message of ${name} was refused`, sender, unknownVersionText('it', version, own));
    return false;
  }
}
