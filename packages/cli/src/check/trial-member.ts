// Starts a real member on a copy of the data, with a private in-memory bus. So all the checks of a normal start run.
import { pathToFileURL } from 'node:url';
import { memoryNetwork } from '@paxakos/core/memory';
import { type DefinedMember, defineDecoration, type PaxakosNode, type SnapshotSource, startNode } from 'paxakos';
import { checkValues } from './check-values.ts';
import type { MapOptions } from './load-schemas.ts';

export interface Trial {
  readonly directory: string;
  readonly id: string;
  readonly cluster: string;
  readonly backup?: SnapshotSource;
  /** True if the member has stopped cleanly. */
  readonly isStopped: boolean;
}

/** What the user wants to deploy. */
export interface Code {
  readonly definition: DefinedMember | undefined;
  readonly options: MapOptions | undefined;
}

export interface CheckResult {
  /** Each of these forbids the deployment. */
  readonly problems: readonly string[];
  readonly notes: readonly string[];
  /** True if the data belongs to one of several members. */
  readonly hasPeers?: boolean;
}

interface EditFinding {
  readonly kind: string;
  readonly message: string;
  readonly values?: string;
}

type TrialNode = PaxakosNode & {
  readonly maps: object;
  readonly editGuard?: { examine(): Promise<readonly EditFinding[]> };
  readonly memberVersion?: { tryMigrations(): unknown };
};

/**
 * The remedy for each kind of harmful code change that the member can detect. These texts replace the member's own remedies, which assume that the
 * code is deployed and the damage is done.
 */
const remedies: Readonly<Record<string, string>> = {
  lost: 'Let thaw read the former form, or use migrate',
  rule: 'Make the edit a new version, with previous in defineMember()',
  forgotten: 'Let freeze return all that the handlers change',
};

/** Starts a member with the new code on the copied data, and resolves to the problems that it finds. Rejects if it cannot start or serve a read. */
export async function tryMember(trial: Trial, { definition, options }: Code): Promise<CheckResult> {
  const { directory, id, cluster, backup } = trial;
  let thrown: Error | undefined;
  const ejections = defineDecoration()({
    name: 'ejections',
    install({ onEvent }) {
      onEvent('eject', ({ reason, round }) => {
        thrown = new Error(`the entry of round ${round + 1} cannot be applied`, { cause: reason });
      });
      return {};
    },
  });
  const node = (await startNode({
    id,
    cluster,
    members: [id],
    literalNames: true,
    flags: {},
    logger: false,
    elections: true,
    schedules: true,
    presence: true,
    maps: {},
    ...options,
    decorations: [ejections],
    storage: pathToFileURL(directory),
    transport: memoryNetwork().transport(id),
    ...(backup && { starting: { as: 'founder', snapshot: backup } }),
    // Drop the module's transport, decorations and features, because they could connect to the real cluster, or run its jobs.
    member: definition && { ...definition, transport: undefined, decorations: undefined, features: undefined },
  } as never)) as unknown as TrialNode;
  try {
    const isAlone = node.members.all.every((member) => member.id === id);
    // A sole member is its own majority, so a linearizable read also commits the entries that it had only accepted before a crash.
    const consistency = node.members.all.length === 1 && isAlone ? 'linearizable' : 'stale';
    await node.read(() => {}, { consistency }).catch((error: unknown) => Promise.reject(thrown ?? error));
    await node.memberVersion?.tryMigrations();
    const values = await checkValues(node.maps, { ...definition?.maps, ...options?.maps });
    const { problems, notes } = checkResultOf((await node.editGuard?.examine()) ?? [], isAlone && trial.isStopped);
    return { problems: [...problems, ...values.problems], notes: [...notes, ...values.notes], hasPeers: !isAlone };
  } finally {
    await node.stop();
  }
}

/**
 * Sorts findings into problems and notes. The kind `rule` means that the new code applies an entry differently from the old code. That is only a note
 * if `mayChangeRules`: then no member will apply an entry that the old code has already applied.
 */
function checkResultOf(findings: readonly EditFinding[], mayChangeRules: boolean): CheckResult {
  const isProblem = ({ kind }: EditFinding): boolean => kind in remedies && !(kind === 'rule' && mayChangeRules);
  const textOf = ({ message, values }: EditFinding): string =>
    values === undefined ? message : `${message} (${values})`;
  return {
    problems: findings.filter(isProblem).map((each) => `${textOf(each)}. ${remedies[each.kind]}`),
    notes: findings.filter((each) => !isProblem(each)).map(textOf),
  };
}
