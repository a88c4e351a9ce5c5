// Finds the problems that will stop this node once its disk is full. Until then it serves calls, so it counts as healthy. Clients get these texts too,
// so they quote no error, which could contain a path or a key.
import { type DecorationProblem, isPaxakosError, type LowSpace } from '../../contracts/index.ts';

const mebibytes = (bytes: number): string => `${(bytes / 1_048_576).toFixed(1)} MiB`;
const spaceRemedy = 'free some space outside the directory, enlarge the volume or its quota, or delete keys';

/** `failure` is the error of the latest snapshot. */
export function snapshotProblem(failure: unknown): DecorationProblem | undefined {
  if (failure === undefined) return undefined;
  const because = (cause: string, remedy: string): DecorationProblem => ({
    code: 'snapshotsFailing',
    message: `the log keeps growing, because ${cause}`,
    remedy,
    isTolerated: true,
  });
  if (isPaxakosError(failure, 'PAXAKOS_STORAGE_FULL'))
    return because('the disk is too full for a snapshot', spaceRemedy);
  const remedy = 'before the log has filled the disk. The log output of the member has the error';
  return isPaxakosError(failure, 'PAXAKOS_SNAPSHOT')
    ? because('the state cannot be encoded for a snapshot', `correct the state or its freeze() ${remedy}`)
    : because('the storage cannot store a snapshot', `end the shortage ${remedy}`);
}

export function spaceProblem(space: LowSpace | undefined): DecorationProblem | undefined {
  if (space === undefined) return undefined;
  const amounts = `${mebibytes(space.freeBytes)} are free, which is less than the reserve of ${mebibytes(space.reserveBytes)}`;
  return {
    code: 'diskNearlyFull',
    message: `the disk is nearly full: ${amounts}`,
    remedy: spaceRemedy,
    isTolerated: true,
  };
}
