/**
 * A placeholder that turns into advice in a compile error. With an explicit type argument such as `<typeof member>`, the compiler infers
 * no other type argument, and so cannot see the option `maps`. The tuple makes the compiler print the text below instead of this type's
 * name.
 */
export type UnseenMaps = [
  Record<never, 'to use the option maps, drop the type argument, and pass member: url as MemberOption<typeof member>'>,
][0];
