/**
 * With a type argument such as `<typeof member>`, the compiler infers no other one, and so does not see the option `maps`. This type has no
 * map, but its text appears in the error. The tuple keeps the compiler from printing this name instead.
 */
export type UnseenMaps = [
  Record<never, 'to use the option maps, drop the type argument, and pass member: url as MemberOption<typeof member>'>,
][0];
