declare const remedyKey: unique symbol;

/** Has no maps. Its only purpose is that the compiler prints `Text` in the error for a map that does not exist. */
export type NoMaps<Text> = Omit<{ readonly [remedyKey]: Text }, typeof remedyKey>;

/**
 * With a type argument such as `<typeof member>`, the compiler infers no other one, and so does not see the option `maps`. The
 * tuple keeps it from printing this name instead of the text.
 */
export type UnseenMaps = [
  NoMaps<'to use the option maps, drop the type argument, and pass member: url as MemberOption<typeof member>'>,
][0];
