// Detects likely typos in the texts of a rule, which are matched literally, and guesses what the author has meant.
import { cleanSetting, hasInvisible } from '@paxakos/settings';

export type TextField = 'client' | 'name' | 'key';

/** A text that probably matches less than its author expects. */
export interface LikelyTypo {
  readonly problem: string;
  /** The texts that were probably meant, or else a remedy. */
  readonly meant: readonly string[] | string;
}

/** Returns the items of a list that was written into one string. With `atSpaces`, white space alone separates them too. */
export function itemsIn(text: string, atSpaces: boolean): readonly string[] {
  const [, before = '', choices, after = ''] = /^([^{($]*)[{(]([^{}()]*[,|][^{}()]*)[})]([^{}(),]*)$/.exec(text) ?? [];
  const list = choices ?? text.replace(/^\s*\[(.*)\]\s*$/s, '$1');
  const items = list.split(atSpaces ? /[,;|\s]/ : /[,;|\n\t]/).map(cleaned);
  return items.filter((item) => item !== '').map((item) => before + item + after);
}

const cleaned = (text: string): string =>
  cleanSetting(text.replace(/[\p{Cf}\p{Cc}]/gu, ''))
    .replace(/\s/g, ' ')
    .replace(/ +\*$/, '*')
    .normalize();

/** Converts a regular expression or a glob into the only pattern that rules support: a prefix with `*` at the end. */
function withWildcard(text: string): string {
  const plain = text.replace(/^\^|(?<=.)\$$/g, '').replaceAll('\\.', '.');
  // Find the first wildcard. `.*` counts as one only at the start or after a separator. In `billing.*`, the dot may be part of the name.
  const pattern = /(?<=^|[-/:_])\.[*+]|\.\+|\\[dw]|\[\w-\w[^\]]*\]|[?%]+$|[*＊]/.exec(plain);
  if (pattern !== null) return `${plain.slice(0, pattern.index)}*`;
  return /[-/:._]$/.test(plain) ? `${plain}*` : plain;
}

/** Returns the likely mistake in a text, or `undefined` if there is none. */
export function likelyTypoIn(text: string, field: TextField): LikelyTypo | undefined {
  if (text.includes('\uFFFD')) return { problem: 'has a character that is no UTF-8', meant: 'save the file as UTF-8' };
  if (/\$\{\w+\}|^\$[A-Z_]{2,}$|\{\{.*\}\}/.test(text))
    return { problem: 'is taken literally, because rules have no variables', meant: 'write the value itself' };
  if (text.startsWith('!'))
    return {
      problem: 'is taken literally, because rules have no negation',
      meant: 'put a rule for the exception first',
    };
  if (/^\*+[^*\s,;|]/.test(text)) return { problem: 'begins with a wildcard', meant: 'use * only at the end' };
  const items = itemsIn(text, field === 'client' || /\*\s+\S/.test(text));
  const meant = items.map(withWildcard);
  if (meant.length === 0) return { problem: 'names nothing', meant: 'write "*" for all, or leave the field out' };
  if (meant.length > 1) return { problem: 'is one text, not a list', meant };
  if (meant[0] === text) return undefined;
  if (meant[0] === `${text}*`)
    return { problem: `matches only this exact ${field}, not those that begin with it`, meant };
  if (items[0] === text) return { problem: 'is no pattern: use * only at the end, and no other wildcard', meant };
  const stray =
    hasInvisible(text) || text.normalize() !== text ? 'invisible or decomposed characters' : 'spaces or punctuation';
  return { problem: `has stray ${stray}`, meant };
}

/** Returns the known word that differs from a text only in case, punctuation or a final s. */
export function wordLike(text: string, known: readonly string[]): string | undefined {
  const stemOf = (word: string): string => word.toLowerCase().replace(/[^a-z*]|s\s*$/g, '');
  return known.find((word) => stemOf(word) === stemOf(text));
}

/** Formats texts as the JSON value of a field: one string, or an array. */
export const spelled = (texts: readonly string[]): string =>
  texts.length === 1 ? JSON.stringify(texts[0]) : `[${texts.map((text) => JSON.stringify(text)).join(', ')}]`;
