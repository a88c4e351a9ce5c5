import { DecorationError } from '@paxakos/core/contracts';

/** Returns a function that always rejects, for use while the decoration is off. */
export function disabledCall(decoration: string): () => Promise<never> {
  const remedy = `set flags: { ${decoration}: true }`;
  return async () => {
    throw new DecorationError('PAXAKOS_DECORATION_DISABLED', `decoration "${decoration}" is switched off: ${remedy}`);
  };
}

/** Returns a watch that throws on its first iteration, for use while the decoration is off. */
export function disabledWatch(decoration: string): () => AsyncGenerator<never> {
  return async function* () {
    yield await disabledCall(decoration)();
  };
}
