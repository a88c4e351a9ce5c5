/** Passes a warning on, unless one with the same topic came before. */
export type WarnOnce = (topic: string, reason: string) => void;

/** The maximum number of topics, which may come from data. Further topics cause no warning. */
const topicsMax = 100;

/** Returns a function that warns once per topic, for programming mistakes that every call would repeat. */
export function warnOnce(warn: (reason: string) => void): WarnOnce {
  const topics = new Set<string>();
  return (topic, reason) => {
    if (topics.has(topic) || topics.size >= topicsMax) return;
    topics.add(topic);
    warn(reason);
  };
}
