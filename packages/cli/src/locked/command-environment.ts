/** Returns the environment with which the program was started. With `hidden`, it lacks the admin token and the path of its file. */
export function commandEnvironment(hidden?: { readonly token: string | undefined }): NodeJS.ProcessEnv {
  const isSecret = (name: string, value = ''): boolean =>
    hidden !== undefined && (/^PAXAKOS_TOKEN(_FILE)?$/.test(name) || value.trim() === hidden.token);
  return Object.fromEntries(Object.entries(process.env).filter(([name, value]) => !isSecret(name, value)));
}
