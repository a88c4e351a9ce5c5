// A program of the presence test. It joins a group as a member or as a client, and runs until it is stopped.
import { connect, startNode } from 'paxakos';

const [id = '', transport = ''] = process.argv.slice(2);
const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
// Only the entry of the process that is killed may expire during the test.
const locks = { durationMs: id === 'killed' ? 2_000 : 3_600_000 };
const options = { id, members, transport, locks, presence: true, logger: false, stopOnSignals: true } as const;
const { presence } = id === 'c' ? await startNode({ ...options, storage: false }) : await connect(options);
await presence.join('api', process.pid);
