import { isatty } from 'node:tty';
import { InvalidError } from '@paxakos/core';
import { holdsData, isTestRun } from '@paxakos/storage-fs/internal';

/** Platforms that give each instance of a program its own disk. Each key is an environment variable that identifies the platform. */
const platforms = {
  KUBERNETES_SERVICE_HOST: 'Kubernetes',
  ECS_CONTAINER_METADATA_URI_V4: 'Amazon ECS',
  AWS_LAMBDA_FUNCTION_NAME: 'AWS Lambda',
  K_SERVICE: 'Cloud Run',
  CLOUD_RUN_JOB: 'Cloud Run',
  GAE_INSTANCE: 'App Engine',
  CONTAINER_APP_NAME: 'Azure Container Apps',
  WEBSITE_INSTANCE_ID: 'Azure App Service',
  CF_INSTANCE_GUID: 'Cloud Foundry',
  DYNO: 'Heroku',
  FLY_APP_NAME: 'Fly.io',
  NOMAD_ALLOC_ID: 'Nomad',
  RAILWAY_REPLICA_ID: 'Railway',
  RAILWAY_ENVIRONMENT: 'Railway',
  RENDER: 'Render',
  VERCEL: 'Vercel',
};

/** Returns true in the terminal of an editor, of tmux or of SSH. A container with `tty: true` has a terminal too, but neither variable. */
const isTriedByHand = (): boolean => isatty(0) && Boolean(process.env['TERM_PROGRAM'] ?? process.env['SSH_TTY']);

/** Rejects if a replica without `members` would found a cluster on a platform whose instances do not share the directory. */
export async function refuseSeparateCluster(directory: string, id: string): Promise<void> {
  const [variable, platform] = Object.entries(platforms).find(([name]) => process.env[name]) ?? [];
  if (variable === undefined || isTestRun() || isTriedByHand() || (await holdsData(directory))) return;
  const cause = `this process runs on ${platform} (${variable} is set), where each container has its own ${directory}`;
  const effect = 'Separate directories are separate clusters: each runs every job, and grants every lock';
  const remedy = `if only one container with a lasting disk runs, add members: ['${id}']. Otherwise, pass id, members and transport, or run "paxakos serve" and use connect()`;
  throw new InvalidError('members', undefined, remedy, `is missing, and ${cause}. ${effect}`);
}
