import {
  type Attributes,
  context,
  ROOT_CONTEXT,
  type Span,
  SpanStatusCode,
  type TracerProvider,
  trace,
} from '@opentelemetry/api';
import { type AppendFunction, isPaxakosError, type NodeId } from '@paxakos/core/contracts';
import type { Observer } from '@paxakos/link/internal';

interface SpanPlan<Result> {
  readonly name: string;
  readonly attributes: Attributes;
  /** True if the span begins a trace, whichever span is active. */
  readonly isRoot?: boolean;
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

  readonly observer: Observer = (operation, work) => {
    if (operation.type === 'run') {
      const attributes = {
        'paxakos.schedule.name': operation.name,
        'paxakos.schedule.scheduled_at': operation.scheduledAt.toISOString(),
        'paxakos.schedule.attempt': operation.attempt,
        'paxakos.schedule.triggered': operation.isTriggered,
        'paxakos.token': operation.token,
      };
      // A run starts a new trace, because it begins in a timer whose context may be that of any earlier request.
      return this.#inSpan(work, { name: 'paxakos.schedule.run', attributes, isRoot: true, runsUserCode: true });
    }
    const attributes = { 'paxakos.lock.names': [...operation.names] };
    if (operation.type === 'using') return this.#inSpan(work, { name: 'paxakos.lock', attributes, runsUserCode: true });
    const ofResult = (lock: unknown): Attributes => ({ 'paxakos.token': (lock as { readonly token: number }).token });
    return this.#inSpan(work, { name: 'paxakos.lock.take', attributes, ofResult });
  };

  async #inSpan<Result>(work: () => Promise<Result>, plan: SpanPlan<NoInfer<Result>>): Promise<Result> {
    const parent = plan.isRoot ? ROOT_CONTEXT : context.active();
    const attributes = { 'paxakos.node.id': this.#id, ...plan.attributes };
    const span = this.#provider.getTracer('paxakos').startSpan(plan.name, { attributes }, parent);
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

/**
 * A span shows the message of a paxakos error only if the error has one of these codes. Their messages contain only names and numbers, while any
 * other message may quote the application's data.
 */
const plainCodes = /^PAXAKOS_(NO_QUORUM|OVERLOADED|PASSIVE|STOPPED|UNFOUNDED|UPGRADE|LEASE_TIMEOUT)$/;

function recordFailure(span: Span, error: unknown, runsUserCode: boolean): void {
  const isError = error instanceof Error;
  const type = isPaxakosError(error) ? error.code : isError ? error.name : '_OTHER';
  const isShown = isPaxakosError(error) ? plainCodes.test(type) : runsUserCode;
  span.setStatus({ code: SpanStatusCode.ERROR, ...(isError && { message: isShown ? error.message : type }) });
  span.setAttribute('error.type', type);
  if (isPaxakosError(error) && 'effect' in error) span.setAttribute('paxakos.effect', String(error.effect));
  if (isError) span.recordException(isShown ? error : { name: type });
}
