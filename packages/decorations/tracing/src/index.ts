export { type TracedClient, type TracingNeeds, type TracingOptions, traceClient, tracing } from './tracing.ts';
