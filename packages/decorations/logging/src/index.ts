export type { Logger, LoggerOption } from './logger.ts';
export { type LoggingOptions, logging } from './logging.ts';
