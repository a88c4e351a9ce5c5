// Views and deletes a key. Each change is conditional on the version that the page has shown, so it never overwrites a newer value.
import type { MapGetAnswer, ShownKey } from '../../answers.ts';
import type { MapDeleteRequest, MapSetRequest } from '../../requests.ts';
import { block, type Content, h, set } from './elements.ts';
import { outcomeOf, refusal } from './failure.ts';
import { jsonOf } from './json-text.ts';
import { ask, type Question } from './question.ts';
import { get, post } from './requests.ts';
import { quoted, sentence, span } from './texts.ts';

export const factsOf = ({ expiresInMs, version }: ShownKey): string =>
  `version ${version}, ${expiresInMs === undefined ? 'no deadline' : `expires in ${span(expiresInMs)}`}`;

/** The answer to a change that has taken effect, or else the key as it is after the conflict. */
type Attempt<Answer> =
  | { readonly answer: Answer; readonly current?: undefined }
  | { readonly answer?: undefined; readonly current: ShownKey | null };

export async function attempt<Answer>(
  path: string,
  fields: MapSetRequest | MapDeleteRequest,
): Promise<Attempt<Answer>> {
  const { failure, value } = await outcomeOf(post<Answer>(path, fields));
  if (failure === undefined) return { answer: value };
  if (failure.code !== 'PAXAKOS_MAP_CONFLICT') throw failure;
  return { current: (await get<MapGetAnswer>('map/get', { map: fields.map, key: fields.key })).item };
}

export function editorOf(text: string): HTMLElement {
  const rows = Math.min(14, text.split('\n').length + 2 + Math.floor(text.length / 200));
  const attributes = { 'aria-label': 'Value as JSON', rows, spellcheck: false, autocapitalize: 'off' };
  return set(h('textarea', new Text(text)), attributes);
}

export function viewKey({ key, value }: ShownKey): void {
  const reason = 'This value contains bytes or other types that JSON lacks, so an edit would change them.';
  const body = (): Content => [h('p.soft', reason), set(editorOf(jsonOf(value)), { readonly: '' })];
  ask({ title: `The key ${quoted(key)}`, body });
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
    const { current: newer } = await attempt<object>('map/delete', { map, key, if: shown.version });
    if (!newer) return `${sentence(subject)} ${newer === null ? 'is already gone' : 'is deleted'}.`;
    shown = newer;
    own.verb = `Delete version ${newer.version}`;
    throw refusal('nothing is deleted, because the key has changed meanwhile', 'check its new value above');
  }
  ask({ title: `Delete ${subject}?`, action: `delete ${subject}`, body, verb: 'Delete the key', tone: 'bad', work });
}
