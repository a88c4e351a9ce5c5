import { type TracerProvider, trace } from '@opentelemetry/api';
import {
  type Decoration,
  defineDecoration,
  InvalidError,
  type Need,
  type NodeId,
  optional,
} from '@paxakos/core/contracts';
import { checkNames } from '@paxakos/core/plugin-kit';
import type { Probe } from '@paxakos/link/internal';
import { activeTraceparent, Spans } from './spans.ts';

/** The options of `tracing` and `traceClient`. */
export interface TracingOptions {
  /**
   * Provides the tracer.
   * @defaultValue the global provider, even if it is registered later
   */
  readonly tracerProvider?: TracerProvider | undefined;
}

/** `tracing` traces these decorations if they were added first. */
export type TracingNeeds = Readonly<Record<'locks' | 'maps' | 'schedules', Need<object, true>>>;

/** The parts of a client that `traceClient` uses. */
export interface TracedClient {
  readonly id: NodeId;
  readonly locks: object;
  readonly maps: object;
  readonly schedules: object;
  append(entry: never, options?: never): Promise<unknown>;
}

/**
 * Creates a decoration that makes OpenTelemetry spans for appends, locks, writes to maps, jobs and scheduled runs. Add it after `locks`, `maps` and
 * `schedules`.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode(options).with(locks()).with(tracing()).start();
 * ```
 */
export function tracing(options: TracingOptions = {}): Decoration<'tracing', object, TracingNeeds> {
  const provider = providerOf(options);
  return defineDecoration()({
    name: 'tracing',
    needs: { locks: optional<object>(), maps: optional<object>(), schedules: optional<object>() },
    install({ aroundAppend, node, uses }): object {
      const spans = observe(provider, node.id, [uses.locks, uses.maps, uses.schedules]);
      aroundAppend((next) => spans.aroundAppend(next));
      return {};
    },
  });
}

/**
 * Makes a client create OpenTelemetry spans for its calls and its runs, as `tracing` does for a node. Call it once for each client.
 * Returns the client.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 */
export function traceClient<Client extends TracedClient>(client: Client, options: TracingOptions = {}): Client {
  const spans = observe(providerOf(options), client.id, [client.locks, client.maps, client.schedules]);
  return Object.assign(client, { append: spans.aroundAppend(client.append.bind(client) as never) });
}

function observe(provider: TracerProvider, id: NodeId, apis: readonly (object | undefined)[]): Spans {
  const spans = new Spans(provider, id);
  for (const api of apis as readonly (Readonly<Record<symbol, Probe | undefined>> | undefined)[]) {
    const probe = api?.[Symbol.for('paxakos.probe')];
    if (probe === undefined) continue;
    probe.addObserver(spans.observer);
    probe.traceparent = activeTraceparent;
  }
  return spans;
}

function providerOf(options: TracingOptions): TracerProvider {
  checkNames('tracing', options, ['tracerProvider']);
  // The default is `trace`, which looks up the global provider at each call. The proxy from `trace.getTracerProvider()` would miss a provider that
  // another copy of the OpenTelemetry API registers later.
  const { tracerProvider = trace } = options;
  if (typeof tracerProvider?.getTracer === 'function') return tracerProvider;
  throw new InvalidError('tracing.tracerProvider', tracerProvider, 'pass a TracerProvider of OpenTelemetry');
}
