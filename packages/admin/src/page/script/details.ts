// The row that opens below a job or a run.
import { block, type Content, h, keyed, set } from './elements.ts';

export function errorBlock(error: string | null | undefined, stack: string | undefined): Content {
  const frames = stack?.split('\n').map((frame) => `    ${frame}`) ?? [];
  return error && block([error, ...frames].join('\n'));
}

/** Lists the facts that exist. */
export function detailRow(key: string, columnCount: number, facts: Readonly<Record<string, Content>>): HTMLElement {
  const entries = Object.entries(facts).map(
    ([label, content]) => content && [keyed(label, h('dt', label)), keyed(label, h('dd', content))],
  );
  return keyed(`detail ${key}`, h('tr.detail', set(h('td', h('dl', entries)), { colspan: columnCount })));
}
