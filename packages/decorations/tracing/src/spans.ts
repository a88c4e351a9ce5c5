import {
  type Attributes,
  context,
  isSpanContextValid,
  type Link,
  ROOT_CONTEXT,
  type Span,
  SpanStatusCode,
  type TracerProvider,
  trace,
} from '@opentelemetry/api';
import { type AppendFunction, isPaxakosError, type NodeId } from '@paxakos/core/contracts';
import { isError } from '@paxakos/core/internal';
import type { ObservedOperation, Observer } from '@paxakos/link/internal';

interface SpanPlan<Result> {
  readonly name: string;
  readonly attributes: Attributes;
  /** True if the span begins a trace, whichever span is active. */
  readonly isRoot?: boolean;
  readonly links?: Link[];
  /** True if the work is a function of the application. The messages of its errors are then recorded in the span. */
  readonly runsUserCode?: boolean;
  readonly ofResult?: (result: Result) => Attributes;
}

/** Creates the spans of one member or client. Their names are fixed, so the names that users choose appear only in attributes. */
export class Spans {
  readonly #provider: TracerProvider;
  readonly #id: NodeId;

  constructor(provider: TracerProvider, id: NodeId) {
    this.#provider = provider;
    this.#id = id;
  }

  aroundAppend(next: AppendFunction): AppendFunction {
    return (entry, options) => {
      const attributes = typeof entry?.type === 'string' ? { 'paxakos.entry.type': entry.type } : {};
      return this.#inSpan(() => next(entry, options), {
        name: 'paxakos.append',
        attributes,
        ofResult: ({ round }) => ({ 'paxakos.round': round }),
      });
    };
  }

  readonly observer: Observer = (operation, work) => this.#inSpan(work, planOf(operation));

  async #inSpan<Result>(work: () => Promise<Result>, plan: SpanPlan<NoInfer<Result>>): Promise<Result> {
    const parent = plan.isRoot ? ROOT_CONTEXT : context.active();
    const attributes = { 'paxakos.node.id': this.#id, ...plan.attributes };
    const span = this.#provider
      .getTracer('paxakos')
      .startSpan(plan.name, { attributes, links: plan.links ?? [] }, parent);
    try {
      const result = await context.with(trace.setSpan(parent, span), work);
      if (plan.ofResult) span.setAttributes(plan.ofResult(result));
      return result;
    } catch (error) {
      recordFailure(span, error, plan.runsUserCode === true);
      throw error;
    } finally {
      span.end();
    }
  }
}

function planOf(operation: ObservedOperation): SpanPlan<unknown> {
  switch (operation.type) {
    case 'write':
      return { name: `paxakos.map.${operation.call}`, attributes: { 'paxakos.map.name': operation.map } };
    case 'transaction':
      return { name: 'paxakos.map.transaction', attributes: {}, runsUserCode: true };
    case 'plan':
      return { name: 'paxakos.schedule.plan', attributes: { 'paxakos.schedule.name': operation.kind } };
    case 'using':
      return { name: 'paxakos.lock', attributes: { 'paxakos.lock.names': [...operation.names] }, runsUserCode: true };
    case 'take': {
      const ofResult = (lock: unknown): Attributes => ({ 'paxakos.token': (lock as { readonly token: number }).token });
      return { name: 'paxakos.lock.take', attributes: { 'paxakos.lock.names': [...operation.names] }, ofResult };
    }
    case 'run': {
      const attributes = {
        'paxakos.schedule.name': operation.name,
        'paxakos.schedule.scheduled_at': operation.scheduledAt.toISOString(),
        'paxakos.schedule.attempt': operation.attempt,
        'paxakos.schedule.triggered': operation.isTriggered,
        'paxakos.token': operation.token,
      };
      // A run starts a new trace, because it begins in a timer whose context may be that of any earlier request.
      return {
        name: 'paxakos.schedule.run',
        attributes,
        isRoot: true,
        links: linksTo(operation.trace),
        runsUserCode: true,
      };
    }
  }
}

/** Returns the active span as a W3C `traceparent`. The application's propagator is not used, because it would also store baggage in each job. */
export function activeTraceparent(): string | undefined {
  const span = trace.getSpanContext(context.active());
  if (span === undefined || !isSpanContextValid(span)) return undefined;
  return `00-${span.traceId}-${span.spanId}-${span.traceFlags.toString(16).padStart(2, '0')}`;
}

function linksTo(traceparent: unknown): Link[] {
  if (typeof traceparent !== 'string') return [];
  const [, traceId = '', spanId = '', flags = ''] = traceparent.split('-');
  const linked = { traceId, spanId, traceFlags: Number.parseInt(flags, 16), isRemote: true };
  return isSpanContextValid(linked) ? [{ context: linked }] : [];
}

/**
 * A span shows the message of a paxakos error only if the error has one of these codes. Their messages contain only names and numbers, while any
 * other message may quote the application's data.
 */
const plainCodes = /^PAXAKOS_(NO_QUORUM|OVERLOADED|PASSIVE|STOPPED|UNFOUNDED|UPGRADE|LEASE_TIMEOUT)$/;

function recordFailure(span: Span, error: unknown, runsUserCode: boolean): void {
  const type = isPaxakosError(error) ? error.code : isError(error) ? error.name : '_OTHER';
  const isShown = isPaxakosError(error) ? plainCodes.test(type) : runsUserCode;
  span.setStatus({ code: SpanStatusCode.ERROR, ...(isError(error) && { message: isShown ? error.message : type }) });
  span.setAttribute('error.type', type);
  if (isPaxakosError(error) && 'effect' in error) span.setAttribute('paxakos.effect', String(error.effect));
  if (isError(error)) span.recordException(isShown ? error : { name: type });
}
