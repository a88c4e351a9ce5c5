// Dates come from the cluster, so ages must not depend on the clock of the browser, which may be wrong by hours.
let offsetMs = 0;

export function setMemberTime(iso: string): void {
  offsetMs = Date.parse(iso) - Date.now();
}

/** The time on the clock of the answering member, in milliseconds since 1970. */
export const memberTime = (): number => Date.now() + offsetMs;
