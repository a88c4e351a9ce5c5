import { type AnyLogEntry, type Decoration, defineDecoration, type PaxakosEvent } from '@paxakos/core';

const noted = [
  'init',
  'statusChange',
  'install',
  'eject',
  'stranded',
  'apply',
  'gaps',
  'directive',
  'hookError',
  'failure',
] as const;

/** Returns a decoration that adds events of the types in `noted` to `events`. Unlike `node.on`, it also gets events during the start. */
export function noteEvents<E extends AnyLogEntry>(events: PaxakosEvent<E>[]): Decoration<'watching', object> {
  return defineDecoration()({
    name: 'watching',
    install: ({ onEvent }) => {
      for (const type of noted) onEvent(type, (event) => events.push(event as PaxakosEvent<E>));
      return {};
    },
  });
}
