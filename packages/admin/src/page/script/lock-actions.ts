// The buttons that take a lock away. Each names the token that the page has shown, so it never hits a later holder.
import type { HoldingClaim, LockStatus } from '@paxakos/coordination';
import type { RunStatus } from '@paxakos/schedules';
import type { RevokeAnswer, ScheduleSummaries } from '../../answers.ts';
import { button, type Content, h } from './elements.ts';
import { refusal } from './failure.ts';
import { canAct } from './page-state.ts';
import { runningOn } from './process-names.ts';
import { ask, isOpen, type Question, showQuestion } from './question.ts';
import { post } from './requests.ts';
import { counted, quoted, sentences } from './texts.ts';

/** The route waits up to 120 s for a holder that ignores its signal. */
const revokeTimeoutMs = 125_000;

/** Resolves to false if the token holds the lock no longer. */
async function revoke(own: Question, name: string, token: number): Promise<boolean> {
  if (isOpen(own)) showQuestion({ progress: 'Waiting until the work has ended, or its grace period is over…' });
  const { revoked } = await post<RevokeAnswer>('locks/revoke', { name, token }, revokeTimeoutMs);
  return revoked.length > 0;
}

const warning = (): HTMLElement =>
  h('p', 'Its signal is aborted, and the work may remain half done. Code that ignores its signal keeps running.');

/** Says who has the lock after the revocation of one holder. */
function sequelOf({ holders, waiterCount }: LockStatus): string {
  const otherCount = holders.length - 1;
  const others = otherCount > 0 && `${counted(otherCount, 'other holder')} ${otherCount === 1 ? 'keeps' : 'keep'} it`;
  const waiter = `the next waiter gets it${others ? ' only if the limit lets it share the lock' : ''}`;
  return sentences([others, waiterCount === 0 ? 'nobody waits for it' : waiter]);
}

export function revokeButton(lock: LockStatus, { isRevoked, label, token }: HoldingClaim): HTMLElement {
  const { name } = lock;
  const subject = `the token ${token} of the lock ${quoted(name)}`;
  async function work(own: Question): Promise<string> {
    if (await revoke(own, name, token)) return `The holder ${quoted(label)} has lost the lock ${quoted(name)}.`;
    const problem = `the token ${token} holds the lock no longer, so this request has revoked nothing`;
    throw refusal(problem, 'go back, and look at the lock again');
  }
  const onPress = (): void =>
    ask({
      title: `Revoke the lock ${quoted(name)}?`,
      action: `revoke ${subject}`,
      body: () => [
        h('p', `The holder ${quoted(label)} with the token ${token} loses the lock. ${sequelOf(lock)}`),
        warning(),
      ],
      verb: 'Revoke the lock',
      tone: 'bad',
      work,
    });
  return button('Revoke', subject, onPress, 'bad', isRevoked);
}

export function endRunButton(schedule: string, run: RunStatus, locks: ScheduleSummaries['runLocks']): Content {
  const lock = locks[run.token];
  if (lock === undefined || !canAct()) return undefined;
  const subject = `${run.token} of the schedule ${quoted(schedule)}`;
  const work = async (own: Question): Promise<string> => {
    if (await revoke(own, lock, run.token)) return `The run of the schedule ${quoted(schedule)} is ended.`;
    throw refusal('this run is already over, so this request has ended nothing', 'go back, and look at the schedule');
  };
  const onPress = (): void =>
    ask({
      title: `End this run of the schedule ${quoted(schedule)}?`,
      action: `end the run ${subject}`,
      body: () => [
        h('p', `The run with the token ${run.token} has been running${runningOn(run)}.`),
        warning(),
        h('p', 'The schedule goes on. To keep further runs from starting, pause it first.'),
      ],
      verb: 'End the run',
      tone: 'bad',
      work,
    });
  return button('End run', subject, onPress, 'bad');
}
