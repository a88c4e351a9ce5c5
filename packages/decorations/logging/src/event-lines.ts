import { type DecorationHost, isPaxakosError } from '@paxakos/core/contracts';
import { thrownText } from '@paxakos/core/internal';
import type { ProblemLog } from './problem-log.ts';

const fetchRemedy = 'The catchUp decoration fetches the state of another member';

/** Logs the events of a node that an operator should know about. `hasCatchUp` is true if the node fetches snapshots by itself. */
export function logEvents({ node, onEvent }: DecorationHost, log: ProblemLog, hasCatchUp: boolean): void {
  onEvent('trouble', ({ trouble }) => log.trouble(trouble));
  onEvent('founding', ({ cluster }) => {
    if (cluster !== undefined) log.always('info', `this node belongs to the cluster ${cluster}`, { code: 'founded' });
  });
  onEvent('statusChange', ({ from, to }) => {
    if (to === 'leading' || from === 'leading')
      log.limited('info', to === 'leading' ? 'this node leads' : 'this node no longer leads', { code: 'leadership' });
  });
  onEvent('install', ({ round }) => log.limited('info', `installed a snapshot of round ${round}`, { code: 'install' }));
  onEvent('eject', ({ entryType, reason, round }) => {
    if (entryType === undefined && round === 0 && isPaxakosError(reason, 'PAXAKOS_DISORIENTED')) {
      const remedy = hasCatchUp ? fetchRemedy : 'Install a snapshot of another member';
      const line = `the cluster began with a backup, which this node lacks. ${remedy}`;
      log.limited(hasCatchUp ? 'info' : 'warn', line, { code: 'eject' });
      return;
    }
    const line =
      entryType === undefined
        ? `this node has discarded its state after round ${round}: ${thrownText(reason)}. ${hasCatchUp ? fetchRemedy : 'Install a snapshot of another member'}`
        : `this node has discarded its state, because the entry of type "${entryType}" in round ${round + 1} could not be applied: ` +
          `${thrownText(reason)}. The entry stays in the log, so make the handler accept it without throwing, and restart the nodes`;
    log.limited('error', line, { code: 'eject', err: reason });
  });
  onEvent('outdated', ({ entryType, round }) => {
    const problem = `this node is outdated: its code does not handle the entry of type "${entryType}" in round ${round}`;
    const remedy = 'It keeps its vote if it has one, but applies nothing until you restart it with newer code';
    log.limited('error', `${problem}. ${remedy}`, { code: 'outdated' });
  });
  onEvent('stranded', ({ round }) => {
    const remedy = hasCatchUp ? fetchRemedy : 'Install a snapshot of another member, or add the catchUp decoration';
    log.limited(hasCatchUp ? 'info' : 'warn', `no member retains round ${round}. ${remedy}`, { code: 'stranded' });
  });
  onEvent('replaced', ({ entryType, rejectedBy, round }) => {
    const line = `the voter hooks of ${rejectedBy.join(', ')} rejected the entry of type "${entryType}" in round ${round}`;
    log.limited('info', line, { code: 'replaced' });
  });
  onEvent('hookError', ({ error, hook }) => log.hookError(hook, error));
  onEvent('failure', ({ error }) => {
    const line = `node "${node.id}" has failed, and no longer votes: ${thrownText(error)}. Remove the cause, and restart the process`;
    log.always('error', line, { code: isPaxakosError(error) ? error.code : 'failure', err: error });
  });
}
