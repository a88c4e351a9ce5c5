/** A problem that a Standard Schema has found. */
export interface SchemaIssue {
  readonly message: string;
  readonly path?: readonly unknown[] | undefined;
}

const issuesMax = 5;

/** Returns the first five issues for a message, each with the path of its field. */
export function issuesText(issues: readonly SchemaIssue[]): string {
  const texts = issues.slice(0, issuesMax).map(({ message, path = [] }) => {
    const keys = Array.from(path, (step) => String(typeof step === 'object' ? Object(step).key : step));
    return keys.length === 0 ? message : `${keys.join('.')}: ${message}`;
  });
  return texts.join('; ');
}
