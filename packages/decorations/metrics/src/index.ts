export { appendMeter } from './append-meter.ts';
export { type Metrics, type MetricsNeeds, metrics } from './metrics.ts';
export type { MetricsOptions } from './metrics-options.ts';
export { timedStorage } from './timed-storage.ts';
