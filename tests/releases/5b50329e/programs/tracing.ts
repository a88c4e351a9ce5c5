import { BasicTracerProvider, InMemorySpanExporter, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-base';
import { startNode } from 'paxakos';

// If the application has set up the SDK of OpenTelemetry, `tracing: true` is enough.
const exporter = new InMemorySpanExporter();
const tracerProvider = new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
const node = await startNode({
  id: 'a',
  members: [{ id: 'a' }],
  transport: 'memory:',
  locks: true,
  tracing: { tracerProvider },
});

await node.locks.using('report', () => {});
const names = exporter.getFinishedSpans().map(({ name }) => name);
console.log(names.join(', '));
await node.stop();
