// This file is only compiled. It checks that handlers may use jobs, and that those with the context of core still fit.
import {
  type AnyLogEntry,
  type ApplyContext,
  type ApplyHandlers,
  applyWith,
  defineMember,
  type HandlerContext,
  type LogEntry,
  type State,
  type TestableApply,
} from '../../src/index.ts';

type Order = LogEntry<'order', { guest: string }, void>;

class Orders implements State<Order, number> {
  apply({ id, guest }: Order, { plan }: HandlerContext): void {
    plan('mail', id, { data: guest });
  }
  freeze = (): number => 0;
}
defineMember({ state: { create: () => new Orders(), thaw: () => new Orders() } });

export const generic = <E extends AnyLogEntry>(handlers: ApplyHandlers<E>): TestableApply<E> => applyWith(handlers);

declare const handlers: ApplyHandlers<Order, number>;
declare const context: ApplyContext<number>;
const inferred = applyWith(handlers);
inferred({ id: '1', type: 'order', guest: 'ada' }, context);
export const former = (apply: TestableApply<Order, number>): typeof inferred => apply;
export const wrapped = applyWith<Order, number>({
  order: (entry, given: ApplyContext<number>) => inferred(entry, given),
});
