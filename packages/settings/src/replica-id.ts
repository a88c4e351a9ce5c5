// The id of a replica is `replica-PID-` and 16 hexadecimal digits. The first four are a checksum of its member's id, and the others are random. So
// the id alone tells an operator where a process ran, even after its end. In 0.11, all digits are random.

export const replicaIdPattern: RegExp = /replica-(\d+)-([0-9a-f]{4})[0-9a-f]{12}/;

/** Returns the four digits that stand for a member in the ids of its replicas. */
export function memberChecksumOf(member: string): string {
  const sum = Array.from(member).reduce((total, each) => (total * 31 + each.charCodeAt(0)) % 65_521, 0);
  return sum.toString(16).padStart(4, '0');
}
