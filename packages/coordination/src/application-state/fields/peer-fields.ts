import type { AnyLogEntry, NodeId } from '@paxakos/core/contracts';
import { forwardedEntry, type InternalHost } from '@paxakos/core/internal';
import { ByteReader, ByteWriter } from '@paxakos/core/plugin-kit';
import { PeerQuestions } from '../../shared/peer-questions.ts';
import type { MemberVersion } from '../member-version.ts';
import { droppedBy, hasField, tooNewFor } from './dropped-fields.ts';
import { FieldTree } from './field-tree.ts';

/** Another member's answer about an entry: the paths of the fields that its schema drops. `dropped` is absent if that schema refuses the entry. */
interface FieldsAnswer {
  readonly dropped?: readonly string[] | undefined;
}

const greetMs = 200;

/**
 * Before an entry with a new field is appended, asks the other members whether their schemas know that field. A member with older code would ignore
 * the field, and its state would diverge.
 */
export class PeerFields {
  readonly #host: InternalHost;
  readonly #versions: readonly MemberVersion[];
  readonly #questions: PeerQuestions<FieldsAnswer>;
  /** The fields that no member has objected to, for each version and type. */
  #known = new Map<unknown, FieldTree>();
  /** The members that have not answered. An outage must not delay each new field, so entries no longer wait for them. */
  readonly #silent = new Set<NodeId>();
  /**
   * For each member and type, the fields that its schema last dropped. Entries with these fields are still refused while the member is down,
   * because it may return with the same code.
   */
  readonly #older = new Map<NodeId, Map<unknown, readonly string[]>>();
  #asking: Promise<unknown> = Promise.resolve();

  constructor(host: InternalHost, versions: readonly MemberVersion[]) {
    this.#host = host;
    this.#versions = versions;
    this.#questions = new PeerQuestions<FieldsAnswer>(host, 'fields', async (question, member) =>
      question.length === 0 ? this.#meet(member) : await this.#answer(question),
    );
    host.poll(async () => {
      if (host.node.clusterId === undefined || host.isExiled === true) return greetMs;
      await this.#ask(new Uint8Array());
      return undefined;
    });
  }

  async #answer(question: Uint8Array): Promise<FieldsAnswer> {
    const reader = new ByteReader(question.slice());
    const asked = reader.varint();
    const entry = forwardedEntry('trial', reader.block(question.length), this.#host.codec);
    const checks = this.#versions.findLast(({ version }) => version <= asked)?.checks;
    return { dropped: await droppedBy(checks?.get(entry.type), entry) };
  }

  /**
   * Forgets what is known about the members' schemas, because `member` may have restarted with another definition. A starting member announces
   * itself with an empty question.
   */
  #meet(member: NodeId): FieldsAnswer {
    this.#silent.delete(member);
    this.#older.delete(member);
    this.#known = new Map();
    return {};
  }

  async #ask(question: Uint8Array): Promise<ReadonlyMap<NodeId, FieldsAnswer>> {
    const { peers } = this.#questions;
    const [silent, awaited] = [true, false].map((is) => peers.filter((id) => this.#silent.has(id) === is)) as [
      NodeId[],
      NodeId[],
    ];
    void this.#questions.ask(silent, question).then((late) => {
      for (const member of late.keys()) this.#meet(member);
    });
    const answers = await this.#questions.ask(awaited, question);
    for (const member of awaited) if (!answers.has(member)) this.#silent.add(member);
    return answers;
  }

  /**
   * Asks the other members about the entry `given`. Rejects if one's schema refuses the entry, or drops a field that is not in `dropped`, the
   * fields that this member drops. Returns `undefined` at once if all fields of the entry were accepted before.
   */
  admit({ version, checks }: MemberVersion, given: AnyLogEntry, dropped: readonly string[]): Promise<void> | undefined {
    const key = checks.get(given.type);
    const isKnown = (): boolean =>
      this.#host.node.members.all.length === 1 || this.#known.get(key)?.has(given) === true;
    if (isKnown()) return undefined;
    const admitting = this.#asking.then(async () => {
      const question = isKnown() ? undefined : this.#questionOf(version, given);
      if (question === undefined) return;
      const fields = this.#known.getOrInsertComputed(key, () => new FieldTree());
      const answers = await this.#ask(question);
      for (const member of this.#questions.peers) {
        const former = this.#older.get(member) ?? new Map<unknown, readonly string[]>();
        const remembered = (former.get(key) ?? []).filter((path) => hasField(given, path));
        const theirs = (answers.get(member) ?? { dropped: remembered }).dropped;
        const field = theirs?.find((path) => !dropped.includes(path));
        if (theirs !== undefined && field === undefined) continue;
        // Ignore the other member's objection if this member's own schema gives the same answer for the encoded entry. The cause is then the codec,
        // which has changed the entry, for example a date into a string.
        if (JSON.stringify((await this.#answer(question)).dropped) === JSON.stringify(theirs)) continue;
        this.#older.set(member, former.set(key, theirs ?? []));
        throw tooNewFor(member, version, given.type, field);
      }
      fields.add(given);
    });
    // Ask one question at a time, so that a burst of entries with the same fields needs only one.
    this.#asking = admitting.catch(() => {});
    return admitting;
  }

  #questionOf(version: number, entry: AnyLogEntry): Uint8Array | undefined {
    const { id: _, ...given } = entry;
    const writer = new ByteWriter();
    writer.varint(version);
    try {
      writer.block(this.#host.codec.encode(given));
      return writer.copy();
    } catch {
      // The entry cannot be encoded, so ask no question. That can be valid on a member, whose schema may convert a value that the codec refuses,
      // such as a URL.
      return undefined;
    }
  }
}
