import type { MapCheckSetAnswer, MapSetAnswer, ShownKey } from '../../answers.ts';
import type { MapCheckSetRequest, MapSetRequest } from '../../requests.ts';
import { differences } from './differences.ts';
import { block, type Content, h, set } from './elements.ts';
import { type Failure, outcomeOf, refusal } from './failure.ts';
import { jsonOf, parsed } from './json-text.ts';
import { attempt, editorOf, factsOf } from './key-actions.ts';
import { ask, dialog, isOpen, type Question, showQuestion } from './question.ts';
import { post } from './requests.ts';
import { quoted } from './texts.ts';

const present = (item: ShownKey): Content => [
  h('p.soft', `The key now has this value (${factsOf(item)}):`),
  block(jsonOf(item.value)),
];

const draft = (): string => dialog.querySelector('textarea')?.value ?? '';

/** What the operator must confirm before a text is saved: that nothing checks it, or the ways in which the schema of the map changes it. */
type Doubt = 'unchecked' | readonly string[];

async function doubtAbout(fields: MapCheckSetRequest): Promise<Doubt | undefined> {
  const { failure, value: answer } = await outcomeOf(post<MapCheckSetAnswer>('map/check-set', fields));
  if (failure !== undefined) throw Object.assign(failure, { effect: 'none' });
  if (!answer.isChecked) return 'unchecked';
  if (!answer.isChanged) return undefined;
  const changes = differences(fields.value, answer.value);
  return changes.length > 0 ? changes : ['a part gets a type that JSON lacks, such as a date'];
}

/**
 * The dialog that edits one key. The operator can type during a save, and the answer to a save can get lost. So the editor says that a text is
 * saved only if the key has that value, and closes only if it still shows that text.
 */
class KeyEditor {
  readonly #map: string;
  /** The key with the version that a save replaces, and the text that belongs to that version. */
  #item: ShownKey;
  #text: string;
  /** The current key, as read after a version conflict. It is `null` if the key no longer existed. */
  #newer: ShownKey | null | undefined;
  /** The doubt about the current draft, once the operator has seen it. */
  #doubt: Doubt | undefined;
  /** True if a save got no answer, so a conflict may be the result of that save. */
  #mayHaveSaved = false;

  constructor(map: string, item: ShownKey) {
    this.#map = map;
    this.#item = item;
    this.#text = jsonOf(item.value);
  }

  open(): void {
    const subject = `the key ${quoted(this.#item.key)}`;
    const work = (own: Question): Promise<string> =>
      this.#save(own).finally(() => isOpen(own) && showQuestion(this.#controls()));
    ask({ title: `Edit ${subject}`, action: `save ${subject}`, body: () => this.#body(), verb: 'Save', work });
  }

  #controls(): Pick<Question, 'hasDraft' | 'tone' | 'verb'> {
    const hasDraft = draft() !== this.#text;
    if (this.#newer) return { hasDraft, verb: `Overwrite version ${this.#newer.version}`, tone: 'bad' };
    if (this.#newer === null) return { hasDraft, verb: 'Create it without a deadline', tone: 'bad' };
    if (this.#doubt === 'unchecked') return { hasDraft, verb: 'Save unchecked', tone: 'bad' };
    if (this.#doubt) return { hasDraft, verb: 'Save with these changes', tone: 'bad' };
    return { hasDraft, verb: 'Save', tone: '' };
  }

  #body(): Content {
    const doubt = this.#doubt;
    const deadline = this.#item.expiresInMs === undefined ? '' : 'The deadline stays. ';
    const oninput = (): void => {
      this.#doubt = undefined;
      showQuestion(this.#controls());
    };
    return [
      h('p.soft', `JSON in the map ${quoted(this.#map)}, ${factsOf(this.#item)}. ${deadline}Ctrl+Enter saves.`),
      set(editorOf(this.#text), {}, { oninput }),
      this.#newer && present(this.#newer),
      Array.isArray(doubt) && [h('p.soft', 'The schema makes these changes:'), block(doubt.join('\n'))],
    ];
  }

  async #save(own: Question): Promise<string> {
    const sent = draft();
    const fields = { map: this.#map, key: this.#item.key, value: parsed(sent) };
    const force = this.#doubt === 'unchecked';
    const doubt = this.#doubt ? undefined : await doubtAbout(fields);
    if (doubt) {
      // The operator may have gone on typing, and must not confirm a text that nobody has checked.
      if (isOpen(own) && draft() === sent) this.#doubt = doubt;
      const reason =
        doubt === 'unchecked'
          ? 'this member does not know the schema of the map, so your program may read a wrong value'
          : 'the schema of the map changes it';
      throw refusal(`this text is not saved, because ${reason}`, 'correct it, or save again');
    }
    const outcome = await this.#write({ ...fields, ...(force && { force }) });
    this.#text = sent;
    this.#newer = undefined;
    this.#mayHaveSaved = false;
    if (!isOpen(own) || draft() === sent) return `The key ${quoted(fields.key)} ${outcome}.`;
    return `The text from before your latest typing is version ${this.#item.version} of the key. What you have typed since is not saved yet.`;
  }

  /** Resolves once the key has the value, to the words that say so. */
  async #write(fields: MapSetRequest): Promise<string> {
    const replaced = this.#newer === undefined ? this.#item : this.#newer;
    const request = { ...fields, if: replaced?.version ?? 'absent', keepTtl: true } as const;
    const { answer, current } = await attempt<MapSetAnswer>('map/set', request).catch((failure: Failure) => {
      this.#mayHaveSaved ||= failure.effect === 'unknown';
      throw failure;
    });
    if (answer !== undefined) {
      this.#item = { ...replaced, key: fields.key, value: fields.value, version: answer.version };
      return 'is saved';
    }
    if (current !== null && !current.isConverted && differences(current.value, fields.value).length === 0) {
      this.#item = current;
      return 'already has this value';
    }
    this.#newer = current;
    const change = `the key has ${current ? 'changed' : 'expired or been deleted'} meanwhile`;
    const problem = this.#mayHaveSaved
      ? `your earlier save got no answer, and may have taken effect. This one has not, because ${change}`
      : `nothing is saved, because ${change}`;
    throw refusal(problem, 'your edit is still here');
  }
}

export const editKey = (map: string, item: ShownKey): void => new KeyEditor(map, item).open();
