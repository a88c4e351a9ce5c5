// Settings that come from an option, or else from the environment.
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { InvalidError } from '@paxakos/core/contracts';
import { showText } from '@paxakos/settings';
import * as shared from 'paxakos/internal/environment';
import { refuseAmbiguity } from '../ambiguous-time.ts';
import { UsageError } from '../command-error.ts';
import { durationMsOf } from '../duration.ts';

const dayMs = 86_400_000;

export type Setting = shared.Setting;

/** Wraps `read`, so that it throws a `UsageError` instead of an `InvalidError`. */
export function withUsageErrors<Args extends unknown[], Result>(
  read: (...args: Args) => Result,
): (...args: Args) => Result {
  return (...args) => {
    try {
      return read(...args);
    } catch (cause) {
      throw cause instanceof InvalidError ? new UsageError(cause.message, { cause }) : cause;
    }
  };
}

/** Windows PowerShell and Notepad write UTF-16, with a byte order mark. */
const decode = (bytes: Uint8Array): string => new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8').decode(bytes);

/** Returns the settings in these flags, and in the environment. */
export function sourceOf(flags: Readonly<Record<string, string | undefined>>): shared.SettingSource {
  return new shared.SettingSource(process.env, flags, decode);
}

export const contentOf = (setting: Setting): string => withUsageErrors(shared.contentOf)(setting, decode);
export const integerOf: typeof shared.integerOf = withUsageErrors(shared.integerOf);
export const membersOf: typeof shared.membersOf = withUsageErrors(shared.membersOf);

/** Returns the value of an option, or else that of its environment variable, such as PAXAKOS_URL for `--url`. */
export function settingOf(option: string, given: string | undefined): Setting | undefined {
  const source = sourceOf({ [option]: given });
  return withUsageErrors(() => source.get(option))();
}

/** Returns a setting that may also be in a file, as with `--token` and `--token-file`. */
export function secretOf(option: string, given: string | undefined, file: string | undefined): Setting | undefined {
  const source = sourceOf({ [option]: given, [`${option}-file`]: file });
  return withUsageErrors(() => source.secret(option))();
}

/** Returns a duration such as `500ms`, `30s`, `10m` or `2h` in milliseconds. By default, it may be up to a day. */
export function millisecondsOf(
  name: string,
  text: string | undefined,
  min = 1,
  max: number = dayMs,
): number | undefined {
  if (text === undefined) return undefined;
  refuseAmbiguity(name, text);
  const ms = Math.round(durationMsOf(text));
  if (ms >= min && ms <= max) return ms;
  const range =
    max === Number.MAX_SAFE_INTEGER
      ? ''
      : `, from ${min}ms to ${max > dayMs ? `${Math.floor(max / dayMs)}d` : `${max / 1_000}s`}`;
  throw new UsageError(`${name} is ${showText(text)}: use a time with its unit, such as 30s or 10m${range}`);
}
