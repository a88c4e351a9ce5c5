let made = 0;

/** Returns a new id for an entry. It never returns the same id twice in this process. */
export function freshId(): string {
  made += 1;
  return `entry-${made}`;
}
