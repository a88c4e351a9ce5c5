import { buses, cases, type Growth, growths, idle } from './cases.ts';
import { cpuUsOf, electionsOf, figure, median, type Report, rateOf, table, timeOf } from './report.ts';
import type { Sample } from './sample.ts';

/** What a run has found for a target. */
interface Verdict {
  readonly figure: string;
  readonly reference?: string;
  readonly ratio?: number;
  /** The measurements whose processor time the table shows. */
  readonly samples?: readonly Sample[];
  readonly isMet: boolean;
}

/** A row of the table of targets. */
interface Target {
  readonly name: string;
  readonly title: string;
  readonly goal: string;
  /** The cases that the verdict needs. */
  readonly cases: readonly string[];
  judge(samplesOf: (name: string) => readonly Sample[], report: Report): Verdict;
}

const cpuUs = (samples: readonly Sample[]): number => median(samples.map(cpuUsOf));

/** The rate must be at least `ratioMin` times that of the reference. Without it, the row only compares. */
function rate(name: string, title: string, reference: string, ratioMin?: number): Target {
  return {
    name,
    title,
    goal: ratioMin === undefined ? '' : `≥ ${figure(ratioMin)}`,
    cases: [name, reference],
    judge(samplesOf) {
      const samples = samplesOf(name);
      const [own, other] = [rateOf(samples), rateOf(samplesOf(reference))];
      const ratio = own / other;
      const isMet = ratio >= (ratioMin ?? 0);
      return { figure: `${figure(own)}/s`, reference: `${reference}: ${figure(other)}/s`, ratio, samples, isMet };
    },
  };
}

/** The median time must be at most `ratioMax` times that of the reference. Without it, the row only compares. */
function time(name: string, title: string, reference: string, ratioMax?: number): Target {
  return {
    name,
    title,
    goal: ratioMax === undefined ? '' : `≤ ${ratioMax}`,
    cases: [name, reference],
    judge(samplesOf) {
      const samples = samplesOf(name);
      const [own, other] = [timeOf(samples), timeOf(samplesOf(reference))];
      const ratio = own / other;
      const isMet = ratio <= (ratioMax ?? Infinity);
      return { figure: `${figure(own)} ms`, reference: `${reference}: ${figure(other)} ms`, ratio, samples, isMet };
    },
  };
}

/** The elections and failures of all repetitions count, and the greatest memory of any node. */
function burst(name: string, title: string, mbMax: number): Target {
  return {
    name,
    title,
    goal: `0 elections, < ${mbMax} MB`,
    cases: [name],
    judge(samplesOf) {
      const samples = samplesOf(name);
      const [elections, peakMb] = [electionsOf(samples), Math.max(...samples.map((sample) => sample.peakMb))];
      const found = `${elections} ${elections === 1 ? 'election' : 'elections'}, ${figure(peakMb)} MB`;
      const failures = samples.reduce((sum, sample) => sum + sample.failures, 0);
      const isMet = elections === 0 && failures === 0 && peakMb < mbMax;
      return { figure: failures === 0 ? found : `${found}, ${figure(failures)} appends failed`, samples, isMet };
    },
  };
}

const growthRatioMax = 1.5;

/** The operation that the crowd slows down most counts. */
function growth({ name, kind, place, pairs }: Growth): Target {
  return {
    name,
    title: `beside 10,000 ${kind}, on a ${place}`,
    goal: `≤ ${growthRatioMax}`,
    cases: pairs.flatMap(({ few, many }) => [few, many]),
    judge(samplesOf, report) {
      const verdicts = pairs.map(({ operation, few, many }) => {
        const verdict = time(many, '', few, growthRatioMax).judge(samplesOf, report);
        const reference = `beside 100: ${figure(timeOf(samplesOf(few)))} ms`;
        return { ...verdict, figure: `${operation}: ${verdict.figure}`, reference };
      });
      return verdicts.reduce((worst, each) => (Number(each.ratio) > Number(worst.ratio) ? each : worst));
    },
  };
}

function idleMemory(mbMax: number): Target {
  return {
    name: idle,
    title: 'an idle member, with locks and maps',
    goal: `< ${mbMax} MB`,
    cases: [idle],
    judge(_, { idleMb = [] }) {
      const most = Math.max(...idleMb);
      return { figure: `${figure(most)} MB`, isMet: most < mbMax };
    },
  };
}

const busTitles = { nats: 'NATS', redis: 'Redis', zmq: 'ZeroMQ' };

/** With three nodes, lone calls and the calls of clients only compare (decision 45). */
const targets: readonly Target[] = [
  rate('append-1024', '`createNode`, 16 B, 1,024 in flight', 'floor-1024'),
  rate('append-64', '`createNode`, 16 B, 64 in flight', 'floor-64'),
  time('append-1', '`createNode`, 16 B, one in flight', 'floor-1'),
  rate('json-leader', '`startNode`, JSON, 1,024 in flight, at the leader', 'floor-1024'),
  rate('json-follower', '`startNode`, JSON, 1,024 in flight, at a follower', 'json-leader', 0.8),
  rate('locks', '`locks.using` at the leader, 64 in flight', 'etcd-locks'),
  rate('set', '`maps.set` at the leader, 64 in flight', 'etcd-set'),
  time('client-lock', 'one lock from a client', 'etcd-lock'),
  time('cold-lock', 'ten locks a second from a client, in new processes', 'etcd-cold-lock'),
  rate('client-locks', '`locks.using` from a client, 64 in flight', 'redlock-locks'),
  rate('client-set', '`maps.set` from a client, 64 in flight', 'redis-set'),
  rate('client-get', '`maps.get` from a client, 64 in flight', 'redis-get'),
  time('transaction-10000', 'a transaction on one key, beside 10,000 maps', 'transaction-10', growthRatioMax),
  burst('burst-leader', '50,000 appends at once, at the leader', 250),
  burst('burst-follower', '50,000 appends at once, at a follower', 250),
  ...growths.map(growth),
  idleMemory(70),
  ...buses.flatMap((bus) =>
    [1_024, 64].map((inFlight) =>
      rate(
        `over-${bus}-${inFlight}`,
        `over ${busTitles[bus]}, ${inFlight.toLocaleString('en')} in flight`,
        `append-${inFlight}`,
        1 / 2,
      ),
    ),
  ),
];

/** Returns the cases that the names need. A name is that of a target or a case, or its beginning up to a hyphen. */
export function select(names: readonly string[] | undefined): readonly string[] {
  const all = [...cases.map(({ name }) => name), idle];
  if (names === undefined) return all;
  const needed = names.flatMap((wanted) => {
    const isWanted = (name: string): boolean => `${name}-`.startsWith(`${wanted}-`);
    const found = [
      ...targets.filter(({ name }) => isWanted(name)).flatMap((each) => each.cases),
      ...all.filter(isWanted),
    ];
    if (found.length > 0) return found;
    const known = targets.map(({ name }) => name).join(', ');
    throw new Error(
      `--only has the unknown name ${JSON.stringify(wanted)}: use the name of a case, or one of ${known}`,
    );
  });
  return all.filter((name) => needed.includes(name));
}

export function isMeasured({ samples, idleMb }: Report, name: string): boolean {
  return name === idle ? idleMb !== undefined : name in samples;
}

/** Returns a table of the targets whose cases the report has. */
export function targetTable(report: Report): string {
  const rows = targets
    .filter((target) => target.cases.every((name) => isMeasured(report, name)))
    .map((target) => {
      const {
        reference = '',
        ratio,
        samples,
        isMet,
        ...verdict
      } = target.judge((name) => report.samples[name] ?? [], report);
      const ratioText = ratio === undefined ? '' : figure(ratio);
      const cpu = samples === undefined ? '' : figure(cpuUs(samples));
      const met = target.goal && (isMet ? 'yes' : 'NO');
      return [target.name, target.title, verdict.figure, reference, ratioText, target.goal, met, cpu];
    });
  return table(['name', 'case', 'figure', 'reference', 'ratio', 'target', 'met', 'CPU µs'], rows);
}
