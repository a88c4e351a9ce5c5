/**
 * Returns the environment for the command of `locks run`: that of this process. With `hidden`, it leaves out PAXAKOS_TOKEN, PAXAKOS_TOKEN_FILE, and
 * any other variable whose value is the admin token.
 */
export function commandEnvironment(hidden?: { readonly token: string | undefined }): NodeJS.ProcessEnv {
  const isSecret = (name: string, value = ''): boolean =>
    hidden !== undefined && (/^PAXAKOS_TOKEN(_FILE)?$/.test(name) || value.trim() === hidden.token);
  return Object.fromEntries(Object.entries(process.env).filter(([name, value]) => !isSecret(name, value)));
}
