/** Passes a warning on, unless one with the same topic came before. */
export type WarnOnce = (topic: string, reason: string) => void;

/** Topics may stem from data, so further ones get no warning. */
const topicsMax = 100;

/** For a mistake in a program, which each of its calls repeats. */
export function warnOnce(warn: (reason: string) => void): WarnOnce {
  const topics = new Set<string>();
  return (topic, reason) => {
    if (topics.has(topic) || topics.size >= topicsMax) return;
    topics.add(topic);
    warn(reason);
  };
}
