/**
 * The part of a NATS connection that this transport uses. Connections from `@nats-io/transport-node` and from the older `nats` package have
 * these methods.
 */
export interface BusConnection {
  readonly info?: { readonly max_payload: number; readonly version: string } | undefined;
  publish(subject: string, payload: Uint8Array): void;
  subscribe(
    subject: string,
    options: { callback: (error: Error | null, message: { readonly data: Uint8Array }) => void },
  ): { unsubscribe(): void };
  /** Resolves when the server has processed all previously sent messages. */
  flush(): Promise<void>;
  status(): AsyncIterable<{ readonly type: string }>;
  isClosed(): boolean;
  /** Resolves when the connection is closed permanently. */
  closed(): Promise<unknown>;
  isDraining?(): boolean;
  close(): Promise<void>;
}
