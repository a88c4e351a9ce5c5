/** The answer to a request. Each request gets one. */
export type ProgramAnswer = { readonly result: unknown } | { readonly reason: string };

/** Answers the requests of the parent process. This process ends after it has answered a request of the type `stop`. */
export function answerRequests<Request extends { readonly type: string }>(
  handle: (request: Request) => Promise<unknown>,
): void {
  // The parent may have ended without a chance to stop this process.
  process.on('disconnect', () => process.exit());
  process.on('message', (request: Request) => {
    const answer = (text: ProgramAnswer) =>
      process.send?.(text, () => request.type === 'stop' && process.disconnect?.());
    handle(request).then(
      (result) => answer({ result }),
      (error: unknown) => answer({ reason: String((error as Error).stack ?? error) }),
    );
  });
}
