import { DecorationError } from '@paxakos/core';
import { installRemedy, loadPackage } from '../bus/load-package.ts';

/** Resolves to the exports of the installed package for an option or a feature. */
export async function packageOf(option: string): Promise<unknown> {
  const name = `@paxakos/${option}`;
  const loaded = await loadPackage(name).catch(({ message, cause }: Error) => {
    throw new DecorationError('PAXAKOS_DECORATION_FAILED', message, { cause });
  });
  if (loaded !== undefined) return loaded;
  throw new DecorationError(
    'PAXAKOS_DECORATION_MISSING',
    `the package for the option ${option} is not installed: ${installRemedy(name)}`,
  );
}
