// The pace at which a client checks on its member.

/** The interval at which a client with open requests checks on its member, in milliseconds. */
export const tickMs = 250;
/** If all open requests are watches, which wait for a change of the state, the client checks on its member only once in this many ticks. */
export const idleTicks = 4;
/**
 * A client whose calls make no progress checks on its member at every tick for this many ticks, and then only at every fourth. The member may be
 * overloaded, and the checks of all clients would then delay the election of a leader.
 */
export const fastPollTicks = 6;
/**
 * A call fails after this many ticks at a member whose `apply` handler has thrown, because only a fix of the code helps. The delay lets the client
 * find a member whose handler has not thrown, or lets the current member fetch the state from such a member.
 */
export const faultTicks = 3;
