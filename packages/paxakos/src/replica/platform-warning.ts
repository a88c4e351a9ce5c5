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

/** Returns a warning for a replica without `members`, if the platform's instances do not share the directory, and so form separate clusters. */
export function platformWarning(directory: string): string | undefined {
  const [variable, platform] = Object.entries(platforms).find(([name]) => process.env[name]) ?? [];
  if (variable === undefined) return undefined;
  const problem = `this process runs on ${platform} (${variable} is set), where each container has its own ${directory}`;
  const effect = 'Separate directories are separate clusters: each runs every job, and grants every lock';
  const remedy = `Run "paxakos serve" and use connect(). If only one container with a lasting disk runs, pass members: ['a']`;
  return `${problem}. ${effect}. ${remedy}`;
}
