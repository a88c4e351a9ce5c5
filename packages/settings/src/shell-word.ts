// Quotes the names in a command that a message suggests, so that a shell takes each name literally.
import { hasInvisible } from '@paxakos/core/contracts';

/** Returns a text as one word of a command that can be pasted into a shell. */
export function shellWord(text: string): string {
  if (/^[\w@%+:,./-][\w@%+:,./=-]*$/.test(text)) return text;
  if (!hasInvisible(text)) return `'${text.replaceAll("'", `'\\''`)}'`;
  // A message cannot show these characters as they are, and only the quotes `$'…'` understand escapes.
  return `$'${text.replace(/[^ -~]|['\\]/gu, escapedBytesOf)}'`;
}

const escapedBytesOf = (character: string): string =>
  Array.from(new TextEncoder().encode(character), (byte) => `\\${byte.toString(8).padStart(3, '0')}`).join('');

/** Returns a command that can be pasted into a shell. `head` is fixed text, such as `paxakos members remove`. */
export function shellCommand(head: string, operands: readonly string[], options: readonly string[] = []): string {
  // An operand that begins with a dash would count as an option, unless it follows `--`.
  const hasDash = operands.some((operand) => operand.startsWith('-'));
  const words = hasDash ? [...options, '--', ...operands] : [...operands, ...options];
  return [head, ...words.map(shellWord)].join(' ');
}
