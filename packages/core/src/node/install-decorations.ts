import type {
  AppendFunction,
  Decoration,
  DecorationErrorCode,
  DecorationHost,
  Need,
  Needs,
  ReadFunction,
  Route,
} from '../contracts/index.ts';
import { DecorationAppendError, DecorationError, InvalidError, isPaxakosError } from '../contracts/index.ts';
import { isAppendError } from '../plugin-kit/index.ts';
import { copyOfArgument } from '../values/value-copy.ts';
import { noOptions } from './append/append-options.ts';
import type { LayerAppend } from './append/appends.ts';
import { wrapperRoute } from './append/wrapper-route.ts';
import { CoreDecorationHost } from './decoration-host.ts';
import type { NodeCore } from './node-core.ts';
import { readState } from './read-state.ts';

/** A decoration with any needs, API and entries. */
export type AnyDecoration = Decoration<string, object, Needs>;

/** The result of the installation: the outermost append and read functions, and the API of each decoration by name. */
export interface InstalledDecorations {
  readonly append: AppendFunction;
  readonly read: ReadFunction;
  readonly apis: Readonly<Record<string, object>>;
}

/** The names that decorations must not use, because a node has properties with these names. */
const reservedNames: ReadonlySet<string> = new Set(
  'id incarnation clusterId waitingFor status participation storageStatus round committed leader members versions failure append read session health events on setConcurrency takeSnapshot installSnapshot eject forceActive stop then constructor'.split(
    ' ',
  ),
);

function isLater(need: Need<unknown> | undefined): boolean {
  return need !== undefined && 'later' in need;
}

/** Throws `DecorationError` if a decoration is added twice, is missing a dependency, or is added in the wrong order. */
export function checkDecorations(decorations: readonly AnyDecoration[]): void {
  const seen = new Set<string>();
  for (const decoration of decorations) {
    const { name, needs, contract } = decoration ?? {};
    if (typeof name !== 'string' || name === '')
      throw new InvalidError('decoration.name', name, 'pass a decoration from defineDecoration() to .with()');
    const refuse = (code: DecorationErrorCode, problem: string): never => {
      throw new DecorationError(code, `decoration "${name}" ${problem}`);
    };
    if (contract === undefined) {
      const remedy = typeof decoration === 'function' ? `call it: ${name}()` : 'make it with defineDecoration()';
      refuse('PAXAKOS_DECORATION_FAILED', `is a plain ${typeof decoration}: ${remedy}`);
    }
    const version = `version ${String(contract)} of the decoration API, but core has version 1`;
    if (contract !== 1) refuse('PAXAKOS_DECORATION_FAILED', `needs ${version}: install matching versions`);
    if (reservedNames.has(name))
      refuse('PAXAKOS_DECORATION_TWICE', 'has the same name as a property of every node: rename the decoration');
    if (seen.has(name)) refuse('PAXAKOS_DECORATION_TWICE', 'is added twice: remove one .with()');
    const namesOf = (fits: (need: string) => boolean): string =>
      Object.keys(needs)
        .filter(fits)
        .map((need) => `"${need}"`)
        .join(', ');
    const early = namesOf((need) => isLater(needs[need]) && seen.has(need));
    if (early !== '') refuse('PAXAKOS_DECORATION_ORDER', `must come before ${early}: move its .with() up`);
    const missing = namesOf((need) => needs[need]?.optional === false && !seen.has(need));
    if (missing !== '') refuse('PAXAKOS_DECORATION_MISSING', `needs ${missing}: call .with() for ${missing} first`);
    seen.add(name);
  }
}

/** Installs the decorations in order. Each of them is a layer above those before it. */
export async function installDecorations(
  core: NodeCore,
  decorations: readonly AnyDecoration[],
): Promise<InstalledDecorations> {
  const { flags } = core.options;
  const apis: Record<string, object> = {};
  const off = new Set<string>();
  const { appends } = core;
  let append = appends.over(appends.local, true);
  // True if the next route's layer puts appends into the send queue. Above an `aroundAppend` wrapper, each attempt makes a second call below the
  // wrapper. Only one of the two calls may use the queue: the one that issues the tickets.
  let hasQueue = true;
  let wrappers: AppendFunction | undefined;
  let read = readState(core);
  for (const decoration of decorations) {
    const { name, needs, stability } = decoration;
    if (!(Object.hasOwn(flags, name) ? flags[name] : stability === 'stable')) {
      apis[name] = inertApi(decoration);
      off.add(name);
      core.missing.switchedOff.add(name);
      continue;
    }
    core.missing.installed.add(name);
    const uses: Record<string, unknown> = {};
    // An optional decoration that is off counts as absent.
    for (const [need, { optional }] of Object.entries(needs))
      uses[need] = optional && off.has(need) ? undefined : apis[need];
    const layer = { name, uses, below: append, read };
    let isInstalling = true;
    const checkTime = (what: string): void => {
      if (!isInstalling) throw new InvalidError(what, undefined, 'call it while install() runs', 'was called too late');
    };
    const aroundAppend: DecorationHost['aroundAppend'] = (wrap, { mayWait = false, skips } = {}) => {
      checkTime('aroundAppend()');
      const wrapper = wrap(append);
      const through = wrapped(
        mayWait
          ? (entry, options) => wrapper(copyOfArgument(entry, core.options.tuning.entryBytesMax), options)
          : wrapper,
        core,
      );
      append = skips === undefined ? through : skipping(skips, append, through);
      wrappers = append;
      hasQueue = false;
      appends.outermost = wrapperRoute(append, appends.outermost);
    };
    const aroundRoute = (wrap: (next: Route) => Route): void => {
      checkTime('aroundRoute()');
      appends.outermost = wrap(appends.outermost);
      append = appends.over(appends.outermost, hasQueue, wrappers);
    };
    const keepOrder: DecorationHost['keepOrder'] = (forwardedBytesMax) => {
      checkTime('keepOrder()');
      hasQueue ||= !appends.order.hasTickets;
      appends.order.useTickets(forwardedBytesMax);
      core.formats.keepsNotes = true;
    };
    const aroundRead = (wrap: (next: ReadFunction) => ReadFunction): void => {
      checkTime('aroundRead()');
      read = wrap(read);
    };
    try {
      apis[name] = await decoration.install(
        new CoreDecorationHost(core, { ...layer, aroundAppend, aroundRoute, aroundRead, keepOrder }) as never,
      );
      isInstalling = false;
    } catch (cause) {
      if (isPaxakosError(cause)) throw cause;
      throw new DecorationError('PAXAKOS_DECORATION_FAILED', `decoration "${name}" could not be installed`, { cause });
    }
  }
  return { append, read, apis };
}

function skipping(skips: (type: string) => boolean, below: LayerAppend, through: AppendFunction): LayerAppend {
  return (entry, options, payload) =>
    typeof entry?.type === 'string' && skips(entry.type) ? below(entry, options, payload) : through(entry, options);
}

/**
 * Wraps a decoration's `append`, and converts its unexpected errors to a `DecorationAppendError`. Core itself only throws an `AppendError`, an
 * `InvalidError` or an error of the codec, so any other error comes from a decoration.
 */
function wrapped(append: AppendFunction, { appends, entryCodec }: NodeCore): AppendFunction {
  // oxlint-disable-next-line typescript/no-useless-default-assignment -- users may leave the options out
  return async (entry, given = {}) => {
    // Checks the entry's type before the wrapper runs, because a wrapper could let another node append an entry that this node cannot apply.
    const options = appends.check(entry, given === noOptions ? {} : given);
    try {
      return await append(entry, options);
    } catch (error) {
      const isKnown =
        isAppendError(error) || isPaxakosError(error, 'PAXAKOS_INVALID') || entryCodec.errors.has(error as object);
      throw isKnown ? error : new DecorationAppendError('unknown', error);
    }
  };
}

/**
 * Returns the API of a decoration that is off. It has the properties that the decoration declares in `inert`. Every other
 * property is a function that rejects.
 */
function inertApi({ name, inert }: AnyDecoration): object {
  const refuse = (): Promise<never> => {
    const refusal = Promise.reject<never>(
      new DecorationError(
        'PAXAKOS_DECORATION_DISABLED',
        `decoration "${name}" is switched off: set flags: { ${JSON.stringify(name)}: true }, and check the variables PAXAKOS_FLAGS and PAXAKOS_FLAG_…`,
      ),
    );
    // A caller that ignores the result must not cause an unhandled rejection.
    refusal.catch(() => {});
    return refusal;
  };
  return new Proxy(inert, {
    get: (values: Readonly<Record<string, unknown>>, property) => {
      if (typeof property === 'symbol' || property === 'then') return undefined;
      return Object.hasOwn(values, property) ? values[property] : refuse;
    },
    has: (_, property) => property !== 'then',
  });
}
