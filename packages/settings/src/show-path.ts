import { showText } from '@paxakos/core/contracts';

/** Formats the path of a secret's file for a message. Hides the path if it looks like the secret itself: a bare word, base64, PEM or a login. */
export function showPath(path: string): string {
  const isSecret = /^[^/\\.]+$|^(?=.*[A-Z].*[A-Z])[A-Za-z\d+/ ]{22,}=*$|-----BEGIN|:\/\/.*@/.test(path);
  return isSecret ? 'a name that may be confidential' : showText(path);
}

/** Returns a hint for the error about an unreadable file, if the path contains a space. In the query of a URL, `+` is decoded as a space. */
export function plusRemedy(path: string | undefined): string {
  return path?.includes(' ') ? '; in an address, + stands for a space, so write a plus sign as %2B' : '';
}
