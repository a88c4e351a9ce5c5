const units: readonly (readonly [name: RegExp, ms: number])[] = [
  [/^ms$/, 1],
  [/^(s|secs?|seconds?)$/, 1_000],
  [/^(m|mins?|minutes?)$/, 60_000],
  [/^(h|hrs?|hours?)$/, 3_600_000],
  [/^(d|days?)$/, 86_400_000],
  [/^(w|weeks?)$/, 604_800_000],
];

/** Parses a duration, such as `0s`, `1.5h`, `1h30m` or `7d`. Returns milliseconds, or `NaN` if the text is no duration. */
export function durationMsOf(text: string): number {
  if (text === '0') return 0;
  let ms = 0;
  for (const part of text.toLowerCase().split(/(?<=[a-z]) ?(?=\d)/)) {
    const [, count, unit = ''] = /^(\d+(?:\.\d+)?) ?([a-z]+)$/.exec(part) ?? [];
    ms += Number(count) * (units.find(([name]) => name.test(unit))?.[1] ?? Number.NaN);
  }
  return ms;
}

/** Formats a duration in human-readable form: 4.2 s, 3 min 5 s, 2 h 10 min, 30 d 4 h. */
export function formatDuration(ms: number): string {
  if (ms < 59_950) return `${(ms / 1_000).toFixed(1)} s`;
  const seconds = Math.round(ms / 1_000);
  if (seconds < 3_600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  const hours = Math.floor(seconds / 3_600);
  if (hours < 72) return `${hours} h ${Math.floor((seconds % 3_600) / 60)} min`;
  return `${Math.floor(hours / 24).toLocaleString('en')} d ${hours % 24} h`;
}
