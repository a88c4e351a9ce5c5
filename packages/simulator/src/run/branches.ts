/** The message types that a testbed campaign must produce. */
const messages: readonly string[] =
  'prepare promise supplanted converged abstention propose acceptance rejection commit entries fetch progress inquire readQuery readAnswer meet founded rejoin announce announced challenge response overlap occupied'.split(
    ' ',
  );

/** Every kind of fault. */
const faults: readonly string[] =
  'weather cut pause crash blackout forget stop admit dismiss window add remove replace promote setAddress setConcurrency reinstall snapshot eject clockRate clockJump diskFull diskHung diskSlow failSync failWrite flip replay dissent clone second secondSet rollBack foreign stranger deploy slowState linkLimited diskLimited refuseAll refuseType downgrade upgrade otherFormat restore'.split(
    ' ',
  );

/** The append error codes that a testbed campaign must produce. */
const failures: readonly string[] =
  'CONVERGED LOST RAILROADED NO_QUORUM UNACCEPTABLE PASSIVE DISORIENTED EXILED OVERLOADED ABORTED SHUT_DOWN UNKNOWN_ENTRY OUTDATED UPGRADE'.split(
    ' ',
  );

/** The protocol branches and faults that a testbed campaign must reach. */
export const branches: readonly string[] = [
  ...messages.map((type) => `message: ${type}`),
  ...faults.map((kind) => `fault: ${kind}`),
  ...failures.map((code) => `append: PAXAKOS_${code}`),
  'a promise reports accepted proposals',
  'a promise comes in parts',
  'a mandate is extended to another cluster',
  'a proposal is sent again',
  'a proposal of another leader is proposed again',
  'a run of several rounds',
  'a no-op fills a round',
  'a rejoin is accepted',
  'a membership change is applied',
  'a window change is applied',
  'a membership change is refused',
  'a founder is bound',
  'read: linearizable',
  'an append in doubt',
  'a snapshot is stored',
  'a snapshot is restored',
  'a snapshot is installed',
  'the operator installs a snapshot on a node that needs one',
  'history is served from the storage',
  'a node resumes',
  'a node recovers',
  'a node recovers with an old snapshot',
  'a node joins',
  'a crash within a change to the disk',
  'a crash loses unsynced data',
  'a call finds the disk full',
  'a call hangs',
  'a sync fails',
  'a write fails',
  'a torn tail is cut off',
  'a flipped bit is read',
  'a damaged disk is refused',
  'a node fails',
  'a node is stranded',
  'a gap',
  'partially active',
  'a cluster of one',
  'a message is sent in parts',
  'another cluster is reported',
  'a stranger is answered',
  'options that differ are reported',
  'a state is far behind the log',
  'a no-op replaces a rejected entry',
  'a frame waits for a slow link',
  'a full link drops a frame',
  'a node is outdated',
  'an outdated node continues with newer code',
  'a frame of another format is reported',
  'a snapshot of megabytes is stored',
];
