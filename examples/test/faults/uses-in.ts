/** A use of the resource that a lock or an election protects. */
export interface Use {
  readonly id: string;
  readonly verb: string;
  readonly token: number;
}

export function usesIn(lines: readonly string[]): readonly Use[] {
  return lines.flatMap((line) => {
    const [, id = '', verb = '', token] = /^(\w+) (\w+) .* with token (\d+)$/.exec(line) ?? [];
    return token === undefined ? [] : [{ id, verb, token: Number(token) }];
  });
}

/** Returns the uses that a resource with fencing accepts. */
export function accepted(uses: readonly Use[]): readonly Use[] {
  let greatest = 0;
  return uses.filter(({ token }) => {
    greatest = Math.max(greatest, token);
    return token === greatest;
  });
}
