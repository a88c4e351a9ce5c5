// Edits and deletes a key. Each change is conditional on the version that the page has shown, so it never overwrites a newer value.
import type { MapCheckSetAnswer, MapGetAnswer, ShownKey } from '../../answers.ts';
import type { MapCheckSetRequest, MapDeleteRequest, MapSetRequest } from '../../requests.ts';
import { differences } from './differences.ts';
import { block, type Content, h, set } from './elements.ts';
import { outcomeOf, refusal } from './failure.ts';
import { jsonOf, parsed } from './json-text.ts';
import { ask, dialog, type Question, showQuestion } from './question.ts';
import { get, post } from './requests.ts';
import { quoted, sentence, span } from './texts.ts';

const factsOf = ({ expiresInMs, version }: ShownKey): string =>
  `version ${version}, ${expiresInMs === undefined ? 'no deadline' : `expires in ${span(expiresInMs)}`}`;

const present = (item: ShownKey): Content => [
  h('p.soft', `The key now has this value (${factsOf(item)}):`),
  block(jsonOf(item.value)),
];

/** Resolves to `false` if the change has taken effect. After a conflict, it resolves to the key as it is now, or to `null`. */
async function conflictOf(path: string, fields: MapSetRequest | MapDeleteRequest): Promise<ShownKey | null | false> {
  const { failure } = await outcomeOf(post(path, fields));
  if (failure === undefined) return false;
  if (failure.code !== 'PAXAKOS_MAP_CONFLICT') throw failure;
  return (await get<MapGetAnswer>('map/get', { map: fields.map, key: fields.key })).item;
}

function editorOf(text: string): HTMLElement {
  const rows = Math.min(14, text.split('\n').length + 2 + Math.floor(text.length / 200));
  const attributes = { 'aria-label': 'Value as JSON', rows, spellcheck: false, autocapitalize: 'off' };
  return set(h('textarea', new Text(text)), attributes);
}

const draft = (): string => dialog.querySelector('textarea')?.value ?? '';

export function viewKey({ key, value }: ShownKey): void {
  const reason = 'This value contains bytes or other types that JSON lacks, so an edit would change them.';
  const body = (): Content => [h('p.soft', reason), set(editorOf(jsonOf(value)), { readonly: '' })];
  ask({ title: `The key ${quoted(key)}`, body });
}

/** Resolves to the ways in which the schema of the map would change a value. */
async function changesBySchema(fields: MapCheckSetRequest): Promise<readonly string[]> {
  const { failure, value: answer } = await outcomeOf(post<MapCheckSetAnswer>('map/check-set', fields));
  if (failure !== undefined) throw Object.assign(failure, { effect: 'none' });
  if (!answer.isChanged) return [];
  const changes = differences(fields.value, answer.value);
  return changes.length > 0 ? changes : ['a part gets a type that JSON lacks, such as a date'];
}

export function editKey(map: string, item: ShownKey): void {
  const { key } = item;
  const [subject, text] = [`the key ${quoted(key)}`, jsonOf(item.value)];
  const deadline = item.expiresInMs === undefined ? '' : 'The deadline stays. ';
  /** The current key, as read after a version conflict. It is `null` if the key no longer existed. */
  let newer: ShownKey | null | undefined;
  /** The changes that the schema makes to the current draft, once the operator has seen them. */
  let shownChanges: readonly string[] = [];
  function buttonOf(): Pick<Question, 'verb' | 'tone'> {
    if (newer) return { verb: `Overwrite version ${newer.version}`, tone: 'bad' };
    if (newer === null) return { verb: 'Create it without a deadline', tone: 'bad' };
    return shownChanges.length > 0 ? { verb: 'Save with these changes', tone: 'bad' } : { verb: 'Save', tone: '' };
  }
  function oninput(): void {
    shownChanges = [];
    showQuestion({ hasDraft: draft() !== text, ...buttonOf() });
  }
  const body = (): Content => [
    h('p.soft', `JSON in the map ${quoted(map)}, ${factsOf(item)}. ${deadline}Ctrl+Enter saves.`),
    set(editorOf(text), {}, { oninput }),
    newer && present(newer),
    shownChanges.length > 0 && [h('p.soft', 'The schema makes these changes:'), block(shownChanges.join('\n'))],
  ];
  async function work(own: Question): Promise<string> {
    const sent = draft();
    const value = parsed(sent);
    const changes = shownChanges.length > 0 ? [] : await changesBySchema({ map, key, value });
    if (changes.length > 0) {
      // The operator may have gone on typing, and must not confirm a text that nobody has checked.
      if (draft() === sent) shownChanges = changes;
      Object.assign(own, buttonOf());
      throw refusal('nothing is saved, because the schema of the map changes this value', 'correct it, or save again');
    }
    const version = newer === null ? 'absent' : (newer ?? item).version;
    const conflict = await conflictOf('map/set', { map, key, value, if: version, keepTtl: true });
    if (conflict === false) return `${sentence(subject)} is saved.`;
    newer = conflict;
    Object.assign(own, buttonOf());
    const change = newer ? 'changed' : 'expired or been deleted';
    throw refusal(`nothing is saved, because the key has ${change} meanwhile`, 'your edit is still here');
  }
  ask({ title: `Edit ${subject}`, body, ...buttonOf(), work });
}

export function deleteKey(map: string, item: ShownKey): void {
  const { key } = item;
  const subject = `the key ${quoted(key)}`;
  let shown = item;
  const body = (): Content => [
    h('p', `This removes the key from the map ${quoted(map)} (${factsOf(shown)}), and cannot be undone.`),
    block(jsonOf(shown.value)),
  ];
  async function work(own: Question): Promise<string> {
    const newer = await conflictOf('map/delete', { map, key, if: shown.version });
    if (!newer) return `${sentence(subject)} ${newer === null ? 'was already gone' : 'is deleted'}.`;
    shown = newer;
    own.verb = `Delete version ${newer.version}`;
    throw refusal('nothing is deleted, because the key has changed meanwhile', 'check its new value above');
  }
  ask({ title: `Delete ${subject}?`, body, verb: 'Delete the key', tone: 'bad', work });
}
