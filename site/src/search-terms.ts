// Turns a page or a question into the terms that the search compares. It runs in Node.js and in the browser.
import { stem } from 'porter2';

const stopWords = new Set(
  `a about actually also am an and any are as at be been best between but by can could d did do does doing for from get got had happen happens has
  have how i if in into is it its just ll m make many me much my of on or our please possible re really s should so some something t than that the
  their them then there these they thing this to us use ve want was way we were what when where which who why will with would you your`.split(
    /\s+/,
  ),
);

/** The search does not tell the words of one row apart. The first word is the one that the manual prefers. */
const synonyms = [
  'node machine member server peer',
  'process instance',
  'job task',
  'cron crontab nightly daily hourly weekly monthly night midnight periodic periodically recurring',
  'majority quorum',
  'size big large huge',
  'limit max maximum cap',
  'fail failure crash die dies died dying broken',
  'lost lose losing loss',
  'damaged corrupt corrupted corruption',
  'stuck hang hung forever',
  'fast speed throughput performance benchmark',
  'memory ram heap oom',
  'directory folder dir',
  'delete remove erase purge decommission',
  'expire expiry expiration ttl',
  'watch subscribe notify notification',
  'repeat twice duplicate',
  'concurrency concurrent parallel simultaneous simultaneously',
  'configuration config configure',
  'kubernetes k8s helm',
  'stateless serverless lambda vercel ephemeral',
  'tls ssl mtls',
  'authenticate authentication auth',
  'application app',
  'start startup boot',
  'bus transport broker',
  'codec serializer serialization',
  'data payload',
  'logger debug verbose pino winston',
  'need require',
  'several multiple',
  'clock skew drift',
];

const preferredStems = new Map(
  synonyms.flatMap((row) => {
    const stems = row.split(' ').map(stem);
    return stems.map((each) => [each, stems[0]]);
  }),
);

/** The term of a name stands in backticks, so that no word matches it, not even as a prefix or with a typing error. */
export const isName = (term: string): boolean => term.startsWith('`');

/** Returns the terms under which a name is defined and sought: `replica.locks.using` is `locks.using` and `using`. */
export function nameTermsOf(name: string): string[] {
  const parts = name.toLowerCase().split('.');
  return [...new Set([parts.slice(-2), parts.slice(-1)].map((each) => `\`${each.join('.')}\``))];
}

export const wordsOf = (text: string): string[] => text.match(/[\p{L}\p{N}_]+/gu) ?? [];

/** A question seeks the definition of each word that is spelt like code: `PAXAKOS_LOST`, `ttlMs`, `map.set`, `--data` or `stop()`. */
export function tokensOfQuestion(question: string): string[] {
  const candidates = question.match(/[\w-]+(\.\w+)*\(?/g) ?? [];
  const names = candidates.filter((each) => /[_.(]|[a-z][A-Z]|^--/.test(each)).map((each) => each.replace('(', ''));
  return [...names.flatMap(nameTermsOf), ...wordsOf(question)];
}

/** Returns `null` for a stop word. */
export function termOf(token: string): string | null {
  if (isName(token)) return token;
  const word = token.toLowerCase();
  if (stopWords.has(word)) return null;
  const wordStem = stem(word);
  return preferredStems.get(wordStem) ?? wordStem;
}
