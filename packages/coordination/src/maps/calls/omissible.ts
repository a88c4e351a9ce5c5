/**
 * Makes methods optional for a test double, while a program can still call them without checking for `undefined`. This works because the compiler
 * does not add `undefined` to a mapped property whose type mentions `void`.
 */
export type Omissible<Methods, Shape = Partial<Methods>> = {
  // biome-ignore lint/suspicious/noConfusingVoidType: see above
  [Name in keyof Shape]: Methods[Name & keyof Methods] | (Methods[Name & keyof Methods] & void);
};
