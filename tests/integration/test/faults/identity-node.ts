// A process of the identity tests: a node whose state is the list of its entries. It exchanges requests and reports with its parent
// over the IPC channel.
import { createNode, isPaxakosError, type LogEntry, type Member, type State } from '@paxakos/core';
import { fsStorage } from '@paxakos/storage-fs';
import { connectTransport } from 'paxakos';
import type { IdentityOptions, IdentityReport, IdentityRequest } from './identity-process.ts';

interface Text extends LogEntry {
  readonly type: 'text';
}

class TextList implements State<Text, readonly string[]> {
  readonly #texts: string[];

  constructor(frozen: readonly string[] = []) {
    this.#texts = [...frozen];
  }

  apply({ id }: Text): void {
    this.#texts.push(id);
  }

  freeze(): readonly string[] {
    return [...this.#texts];
  }
}

const { members, data, bus, ...options } = JSON.parse(process.argv[2] ?? '') as IdentityOptions;
const report = (message: IdentityReport): void => {
  if (process.connected) process.send?.(message);
};
const codeOf = (error: unknown): string => (isPaxakosError(error) ? error.code : String(error));

process.on('disconnect', () => process.exit());
const node = await createNode({
  ...options,
  members: members.map((member): Member => ({ id: member })),
  state: { create: () => new TextList(), thaw: (frozen: readonly string[]) => new TextList(frozen) },
  transport: await connectTransport(bus),
  storage: fsStorage({ directory: data }),
})
  .start()
  .catch((error: unknown) => {
    report({ type: 'unstarted', reason: String(error) });
    throw error;
  });
node.on('trouble', ({ trouble: { reason = '' } }) => report({ type: 'trouble', reason }));
node.on('failure', ({ error }) => report({ type: 'failed', code: codeOf(error) }));
process.on('message', (request: IdentityRequest) => {
  if (request.type === 'append') {
    const { text } = request;
    node.append({ type: 'text', id: text }).then(
      ({ round }) => report({ type: 'acknowledged', text, round }),
      (error: unknown) => report({ type: 'refused', text, code: codeOf(error) }),
    );
  } else {
    const { status, participation, round, clusterId, members: named } = node;
    const rest = { participation: participation.type, round, clusterId, members: named.all.map((member) => member.id) };
    node
      .read((state) => state.freeze(), { consistency: 'stale' })
      .then(
        (texts) => report({ type: 'seen', status, texts, ...rest }),
        () => report({ type: 'seen', status, texts: [], ...rest }),
      );
  }
});
report({ type: 'ready' });
