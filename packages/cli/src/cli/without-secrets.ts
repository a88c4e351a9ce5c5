import { cleanSetting } from '@paxakos/settings';

/** A shorter token is not masked, because it would match ordinary words. */
const tokenLengthMin = 8;

/** Masks the secrets in the message of an error. A misplaced argument may be a token, or an address with a password. */
export function withoutSecrets(message: string): string {
  const token = cleanSetting(process.env.PAXAKOS_TOKEN ?? '');
  return (
    (token.length < tokenLengthMin ? message : message.replaceAll(token, '***'))
      // Mask the credentials in URLs, except for the placeholder `tcp://id@host:port` in our own messages.
      .replace(/(?<=:\/\/)(?!id@host)(?:(?!: [a-z]+ |:\/\/).)*@/gs, '***@')
      .replace(/(?<=[\s"'=][\w.-]*:)(?!\/\/|password@)[^\s,]+@/g, '***@')
      .replace(
        /(?<=(?:token|password|secret|[?&]key)=|unknown option (?:--[^\s=]+=|-\w))(?!\S+:\/\/\*)(?:(?!"?: )\S)+/gi,
        '***',
      )
      .replace(/(?<=^--token has no value, because )(?!--[a-z-]+ )\S+/, 'a word with a dash')
  );
}
