import { InvalidError } from '@paxakos/core';
import { cleanSetting } from '@paxakos/settings';
import { isTestRun } from '@paxakos/storage-fs/internal';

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

/** Throws if a replica without `members` would start on a platform whose instances do not share the directory. */
export function refuseSeparateCluster(directory: string, id: string): void {
  const [variable, platform] = Object.entries(platforms).find(([name]) => process.env[name]) ?? [];
  if (variable === undefined || isTestRun() || cleanSetting(process.env['PAXAKOS_MEMBERS'] ?? '') === id) return;
  const cause = `this process runs on ${platform} (${variable} is set), where each container has its own ${directory}`;
  const effect = 'Separate directories are separate clusters: each runs every job, and grants every lock';
  const remedy = `if only one container with a lasting disk runs, add members: ['${id}'], or set PAXAKOS_MEMBERS=${id}. Otherwise, pass id, members and transport, or run "paxakos serve" and use connect()`;
  throw new InvalidError('members', undefined, remedy, `is missing, and ${cause}. ${effect}`);
}
