/**
 * Methods that a fake may leave out, but that a program calls without a check. The compiler does not add `undefined` to a mapped property
 * whose type mentions `void`.
 */
export type Omissible<Methods, Shape = Partial<Methods>> = {
  // biome-ignore lint/suspicious/noConfusingVoidType: see above
  [Name in keyof Shape]: Methods[Name & keyof Methods] | (Methods[Name & keyof Methods] & void);
};
