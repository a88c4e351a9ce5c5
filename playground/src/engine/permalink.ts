import { actionOf, type TimedAction } from './action.ts';
import { actionsMax, linkLengthMax, runMsMax } from './limits.ts';

/** Everything that decides a run, and the moment to show. */
export interface Permalink {
  readonly seed: number;
  readonly script: readonly TimedAction[];
  readonly at: number;
  /** The fingerprint of the run at that moment. It differs if the library has changed since the link was made. */
  readonly fingerprint: string | undefined;
}

/** A link that does not open. Its message may quote the link, so show it only as text. */
export class LinkError extends Error {}

const version = '1';
const seedMax = 2 ** 32 - 1;

/** Returns the fragment of a URL, without the `#`: `v=1&seed=1&at=5000&do=3000.kill.a_4000.heal&check=0a1b2c3d`. */
export function formatPermalink({ seed, script, at, fingerprint }: Permalink): string {
  const actions = script.map((each) => [each.at, ...each.action].join('.')).join('_');
  return `v=${version}&seed=${seed}&at=${at}&do=${actions}${fingerprint === undefined ? '' : `&check=${fingerprint}`}`;
}

/** Reads a fragment that anybody may have written. Throws a `LinkError` if it is malformed or exceeds a limit. */
export function parsePermalink(fragment: string): Permalink {
  if (fragment.length > linkLengthMax)
    throw new LinkError(`it has ${fragment.length} characters, and at most ${linkLengthMax} are allowed`);
  const fields = new URLSearchParams(fragment);
  if (fields.get('v') !== version)
    throw new LinkError(`its version is ${quoted(fields.get('v'))}, and this page reads version ${version}`);
  const fingerprint = fields.get('check') ?? undefined;
  if (fingerprint !== undefined && !/^[\da-f]{8}$/.test(fingerprint))
    throw new LinkError(`its check is ${quoted(fingerprint)}, and must be 8 hexadecimal digits`);
  return {
    seed: wholeNumber('its seed', fields.get('seed'), 0, seedMax),
    at: wholeNumber('its time', fields.get('at'), 0, runMsMax),
    script: scriptOf(fields.get('do') ?? ''),
    fingerprint,
  };
}

/** Reads `tour=NAME`, or `tour=NAME&at=5000` for a moment of that tour. Throws a `LinkError` if the time is malformed. */
export function parseTourLink(fragment: string): { readonly name: string | null; readonly at: number | undefined } {
  const fields = new URLSearchParams(fragment);
  const at = fields.has('at') ? wholeNumber('its time', fields.get('at'), 0, runMsMax) : undefined;
  return { name: fields.get('tour'), at };
}

function scriptOf(text: string): TimedAction[] {
  const items = text === '' ? [] : text.split('_');
  if (items.length > actionsMax)
    throw new LinkError(`it has ${items.length} actions, and at most ${actionsMax} are allowed`);
  let at = 0;
  return items.map((item, index) => {
    const [time, ...words] = item.split('.');
    at = wholeNumber(`the time of action ${index + 1}`, time, at, runMsMax);
    const action = actionOf(words);
    if (action === undefined) throw new LinkError(`action ${index + 1} is unknown: ${quoted(words.join('.'))}`);
    return { at, action };
  });
}

function wholeNumber(name: string, text: string | null | undefined, min: number, max: number): number {
  const value = /^\d{1,10}$/.test(text ?? '') ? Number(text) : Number.NaN;
  if (value >= min && value <= max) return value;
  throw new LinkError(`${name} is ${quoted(text)}, and must be a whole number from ${min} to ${max}`);
}

/** Quotes at most 24 printable ASCII characters, so that a link cannot put a message of its own on the page. */
export function quoted(text: string | null | undefined): string {
  if (text === null || text === undefined) return 'missing';
  return `“${text.slice(0, 24).replace(/[^ -~]/g, '?')}${text.length > 24 ? '…' : ''}”`;
}
