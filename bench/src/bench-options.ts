import { parseArgs } from 'node:util';
import { type BusName, busNameOf, busNames } from './bench-bus.ts';
import { type CompareOptions, compareFlags, compareOptionsOf, positive } from './compare/compare-options.ts';
import { type FeatureOptions, featureFlags, featureOptionsOf } from './features/feature-options.ts';
import { type PartName, partNames } from './one-machine/parts.ts';

/** The options of the benchmark. */
export interface BenchOptions {
  /** The name or the address of the bus. */
  readonly bus: string;
  readonly isAuthenticated: boolean;
  readonly isDurable: boolean;
  readonly scale: number;
  /** If set, the benchmark measures how many frames per second the client libraries of these buses can carry. It appends nothing. */
  readonly raw: readonly BusName[] | undefined;
  /** If set, measures these buses, and prints a table. With `--starts`, adds maps that are filled to their limits. */
  readonly all: readonly BusName[] | undefined;
  /** If true, measures the resources that an idle cluster uses. */
  readonly idle: boolean;
  /** If true, measures how long a lock takes to reach the next waiter when its holder stops. */
  readonly handOver: boolean;
  /** If true, measures how the age of a directory affects a takeover after SIGKILL. */
  readonly takeover: boolean;
  /** The measurements of one machine to run. */
  readonly parts: readonly PartName[];
  /** If set, measures the tarball in this folder, with these other arguments. The unbundled modules of the workspace take longer to load. */
  readonly tarballs: { readonly folder: string; readonly args: readonly string[] } | undefined;
  /** If true, measures linearizable reads while the leader appends. */
  readonly reads: boolean;
  /** If true, measures what metrics cost. */
  readonly metrics: boolean;
  /** If true, measures what the guard against edits costs. */
  readonly editGuard: boolean;
  /** If set, times each feature through each interface. */
  readonly features: FeatureOptions | undefined;
  /** If set, compares this library with its peers and with the floor. */
  readonly peers: CompareOptions | undefined;
  /** If set, measures nothing, and writes the report in this file into `bench/README.md` and the plots of the manual. */
  readonly page: string | undefined;
}

const known =
  '--bus BUS, --authenticated, --volatile, --scale NUMBER, --raw, --all, --idle, --hand-over, --reads, --metrics, --edit-guard, ' +
  '--features [--only NAME,NAME] [--via NAME,NAME] [--tarballs FOLDER] [--against FOLDER] [--write], ' +
  '--one-machine [--tarballs FOLDER], --tools, --overlap, --replicas, --memory, --takeover, --maps, --starts [--all], --peers [--only NAME,NAME] [--seconds NUMBER] [--repeats NUMBER] [--warm-up SECONDS] [--profile DIRECTORY] [--json FILE], --page FILE';

const flags = {
  bus: { type: 'string' },
  authenticated: { type: 'boolean', default: false },
  volatile: { type: 'boolean', default: false },
  scale: { type: 'string', default: '1' },
  'hand-over': { type: 'boolean', default: false },
  'one-machine': { type: 'boolean', default: false },
  overlap: { type: 'boolean', default: false },
  replicas: { type: 'boolean', default: false },
  maps: { type: 'boolean', default: false },
  starts: { type: 'boolean', default: false },
  tarballs: { type: 'string' },
  tools: { type: 'boolean', default: false },
  memory: { type: 'boolean', default: false },
  takeover: { type: 'boolean', default: false },
  raw: { type: 'boolean', default: false },
  all: { type: 'boolean', default: false },
  idle: { type: 'boolean', default: false },
  reads: { type: 'boolean', default: false },
  'edit-guard': { type: 'boolean', default: false },
  metrics: { type: 'boolean', default: false },
  page: { type: 'string' },
  ...compareFlags,
  ...featureFlags,
} as const;

const aloneKinds = ['one-machine', 'takeover', ...partNames];

function checkAlone(given: readonly string[]): void {
  const kind = aloneKinds.find((name) => given.includes(name));
  const permitted = [kind, 'scale', 'tarballs', ...(kind === 'starts' ? ['all'] : [])];
  if (kind === undefined && given.includes('tarballs'))
    throw new Error(`--tarballs needs one of --${aloneKinds.join(', --')}, --features`);
  if (kind !== undefined && given.some((name) => !permitted.includes(name)))
    throw new Error(`--${kind} can be combined only with --scale and --tarballs: leave out the other options`);
}

/** Parses the options. If they are invalid, throws an error whose message is a single line. */
export function parseBenchOptions(args: readonly string[]): BenchOptions {
  try {
    const { values, tokens } = parseArgs({
      tokens: true,
      args: [...args],
      options: flags,
    });
    const given = tokens.flatMap((token) => (token.kind === 'option' ? [token.name] : []));
    if (values.page !== undefined && given.length > 1) throw new Error('--page takes no other option: leave them out');
    const features = featureOptionsOf(values, given);
    if (features === undefined) checkAlone(given);
    const peers = features === undefined ? compareOptionsOf(values, given) : undefined;
    const { bus = 'tcp', all, idle, raw, reads, authenticated: isAuthenticated } = values;
    const scale = positive('scale', values.scale);
    const compared = all && values.bus !== undefined ? bus.split(',').map(busNameOf) : busNames;
    if (compared.includes(undefined as never)) throw new Error('with --all, --bus must list names, such as tcp,zmq');
    const name = all ? compared[0] : busNameOf(bus);
    // The message does not contain an address, because it may contain a password.
    if (name === undefined && !bus.includes(':'))
      throw new Error(`--bus must be an address, or one of ${busNames.join(', ')}`);
    if (raw && name === undefined)
      throw new Error(`--raw needs the name of a bus, not an address: ${busNames.join(', ')}`);
    if (all && (raw || isAuthenticated)) {
      throw new Error('--all measures plain and authenticated frames: leave out --authenticated and --raw');
    }
    if (idle && (all || raw)) throw new Error('--idle cannot be combined with --raw or --all: pass only one of them');
    const handOver = values['hand-over'];
    if (handOver && (all || raw || idle || reads || isAuthenticated || values.volatile))
      throw new Error('--hand-over can be combined only with --bus and --scale: leave out the other options');
    if (reads && (all || raw || idle))
      throw new Error('--reads cannot be combined with --raw, --all or --idle: pass only one of them');
    if (values.metrics && (all || raw || idle || reads || handOver))
      throw new Error('--metrics cannot be combined with another kind of measurement: pass only one of them');
    const clients = values.bus === undefined || name === undefined ? busNames : [name];
    const others = given
      .filter((flag) => flag !== 'tarballs')
      .map((flag) => (flag === 'scale' ? `--scale=${scale}` : `--${flag}`));
    return {
      bus,
      isAuthenticated,
      isDurable: !values.volatile,
      scale,
      raw: raw ? clients : undefined,
      all: all ? (compared as readonly BusName[]) : undefined,
      idle,
      handOver,
      takeover: values.takeover,
      parts: partNames.filter((part) => values['one-machine'] || values[part]),
      tarballs: values.tarballs === undefined ? undefined : { folder: values.tarballs, args: others },
      reads,
      editGuard: values['edit-guard'],
      metrics: values.metrics,
      features,
      peers,
      page: values.page,
    };
  } catch (error) {
    throw new Error(`${(error as Error).message.replaceAll('\n', ' ')} (options: ${known})`, { cause: error });
  }
}
