/** Returns the environment with which the program was started. With `hidden`, it lacks the admin token and the path of its file. */
export function commandEnvironment(hidden?: { readonly token: string | undefined }): NodeJS.ProcessEnv {
  // The shell in `bin/paxakos.js` may drop variables with names such as `log.level`, so it passes a copy of them.
  const copy = Buffer.from(process.env.PAXAKOS_LAUNCH_VARIABLES ?? '', 'base64').toString();
  const dropped = [...copy.matchAll(/([^=\0]+)=([^\0]*)/g)].map(([, name = '', value]) => [name, value] as const);
  const isSecret = (name: string, value = ''): boolean =>
    hidden !== undefined && (/^PAXAKOS_TOKEN(_FILE)?$/.test(name) || value.trim() === hidden.token);
  return Object.fromEntries(
    [...dropped, ...Object.entries(process.env)].filter(
      ([name, value]) => !name.startsWith('PAXAKOS_LAUNCH_') && !isSecret(name, value),
    ),
  );
}
