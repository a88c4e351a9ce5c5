// A program of the deployment test. It plays `docker compose up --wait`, and prints a report as JSON.
import { until } from '@paxakos/testing';
import { healthCheck, services } from './deploy-files.ts';
import { PodSet } from './pod-set.ts';

// The health check must follow a port that the user sets.
const changed = services.map((each, at) =>
  at === 1 ? { ...each, env: { ...each.env, PAXAKOS_ADMIN_PORT: '8080' } } : each,
);
const containers = new PodSet(process.argv[2] ?? '', changed);
const names = services.map(({ hostName }) => hostName);
for (const name of names) await containers.start(name);
for (const name of names) containers.publish(name);
for (const name of names)
  await until(
    () => `${containers.errors}\nthe health of ${name}`,
    () =>
      containers.exec(name, healthCheck).then(
        () => true,
        () => false,
      ),
  );
const { members } = JSON.parse(await containers.exec(names[0] ?? '', ['paxakos', 'members', 'list', '--json'])) as {
  members: { id: string }[];
};
const codes = await Promise.all(names.map((name) => containers.end(name, 'SIGTERM')));
console.log(JSON.stringify({ ids: members.map(({ id }) => id), codes, errors: containers.errors }));
