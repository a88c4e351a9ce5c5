/** Returns a number as it appears in the name of a file. */
export function paddedNumber(number: number): string {
  return String(number).padStart(16, '0');
}

/** Returns the number in the first group of `pattern`. Returns undefined if the storage cannot have created a file with this name. */
export function numberIn(pattern: RegExp, name: string): number | undefined {
  const number = Number(pattern.exec(name)?.[1]);
  return Number.isSafeInteger(number) && number > 0 ? number : undefined;
}
