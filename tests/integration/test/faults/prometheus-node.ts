// A member with an admin endpoint, and some work for each metric. The argument is its settings as JSON.
import { startNode } from 'paxakos';

const { id, members, storage, port } = JSON.parse(process.argv[2] as string);
const transport = members.find((member: { id: string }) => member.id === id).address;
const node = await startNode({ id, members, transport, storage, schedules: true, admin: { port }, logger: false });
await node.locks.take(`<script>alert("${id}")</script>\n`);
void node.schedules.run('tick', 1_000, () => {});
void node.schedules.handle('mail', () => {});
await node.schedules.plan('mail', `${id}-later`, { at: new Date('8000-01-01') });
setInterval(() => void node.schedules.plan('mail', id).catch(() => {}), 1_000);
console.log('ready');
