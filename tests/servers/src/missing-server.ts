/** Returns an error that says how to install a missing server. */
export function missingServer(command: string): Error {
  return new Error(
    `${command} is not installed, but the tests need it: on Debian or Ubuntu run ` +
      `"apt-get install nats-server redis-server prometheus haproxy nginx", on macOS "brew install nats-server redis prometheus haproxy nginx"`,
  );
}
