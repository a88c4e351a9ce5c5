import { cleanSetting } from '@paxakos/settings';

/** A shorter token would match ordinary words. */
const tokenLengthMin = 8;

/** Masks the secrets in the message of an error. A misplaced argument may be a token, or an address with a password. */
export function withoutSecrets(message: string): string {
  const token = cleanSetting(process.env.PAXAKOS_TOKEN ?? '');
  return (
    (token.length < tokenLengthMin ? message : message.replaceAll(token, '***'))
      // The remedies contain `tcp://id@host:port`.
      .replace(/(?<=:\/\/)(?!id@host)(?:(?!: [a-z]+ |:\/\/).)*@/gs, '***@')
      .replace(/(?<=[\s"'=][\w.-]*:)(?!\/\/|password@)[^\s,]+@/g, '***@')
      .replace(
        /(?<=(?:token|password|secret|[?&]key)=|unknown option (?:--[^\s=]+=|-\w))(?!\S+:\/\/\*)(?:(?!"?: )\S)+/gi,
        '***',
      )
      .replace(/(?<=^--token has no value, because )(?!--[a-z-]+ )\S+/, 'a word with a dash')
  );
}
