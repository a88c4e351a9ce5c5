import { type Decoration, type Need, optional } from '@paxakos/core/contracts';
import { defineInternalDecoration } from '@paxakos/core/internal';
import { checkNames } from '@paxakos/core/plugin-kit';
import { logEvents } from './event-lines.ts';
import { HealthWatch } from './health-watch.ts';
import { type LoggerOption, loggerOf } from './logger.ts';
import { type LogLevel, ProblemLog } from './problem-log.ts';

/** The options of `logging`. */
export interface LoggingOptions {
  /**
   * Receives the lines: a logger of pino, winston or NestJS, or `console`. `false` logs nothing.
   * @defaultValue warnings and errors go to standard error
   */
  readonly logger?: LoggerOption;
}

/**
 * Creates a decoration that logs the problems of a node, one line each, with cause and remedy. Add it after the other decorations.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode(options).with(heartbeats()).with(logging({ logger: pino() })).start();
 * ```
 */
export function logging(
  options: LoggingOptions = {},
): Decoration<'logging', object, { readonly catchUp: Need<object, true> }> {
  checkNames('logging', options, ['logger']);
  const logger = loggerOf(options.logger);
  return defineInternalDecoration()({
    name: 'logging',
    needs: { catchUp: optional<object>() },
    install(host): object {
      if (options.logger === false) {
        // Add empty listeners, because the node itself prints these events if they have no listener.
        for (const type of ['hookError', 'trouble'] as const) host.onEvent(type, () => {});
        return { logAction: () => {} };
      }
      const log = new ProblemLog(logger, host.clock, host.node.id);
      logEvents(host, log, host.uses.catchUp !== undefined);
      new HealthWatch(host, log);
      // `admin` logs the actions of operators through this function.
      return { logAction: (level: LogLevel, message: string) => log.action(level, message) };
    },
  });
}
