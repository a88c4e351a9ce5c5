import { showText } from '@paxakos/core/contracts';

/** Shows the path of a secret's file in a message. Hides a text that looks like the secret itself: a bare word, base64, PEM or a login. */
export function showPath(path: string): string {
  const isSecret = /^[^/\\.]+$|^(?=.*[A-Z].*[A-Z])[A-Za-z\d+/ ]{22,}=*$|-----BEGIN|:\/\/.*@/.test(path);
  return isSecret ? 'a name that may be confidential' : showText(path);
}

/** Returns an addition to the remedy for a file that an address names and that cannot be read. The query of a URL turns `+` into a space. */
export function plusRemedy(path: string | undefined): string {
  return path?.includes(' ') ? '; in an address, + stands for a space, so write a plus sign as %2B' : '';
}
