/** Renames each flag to the name of its decoration: `TRACK_LEADERSHIP` and `track-leadership` become `trackLeadership`. */
export function spelledFlags(
  flags: Readonly<Record<string, boolean>>,
  names: readonly string[],
): Readonly<Record<string, boolean>> {
  const folded = (name: string): string => name.replace(/[-_]/g, '').toLowerCase();
  const nameOf = (flag: string): string => names.find((name) => folded(name) === folded(flag)) ?? flag;
  const all = Object.entries(flags);
  // A flag with the exact name takes precedence.
  const others = all.filter(([flag]) => !names.includes(flag)).map(([flag, isOn]) => [nameOf(flag), isOn] as const);
  return Object.fromEntries([...others, ...all.filter(([flag]) => names.includes(flag))]);
}
