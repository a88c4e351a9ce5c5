import { abortedRunMutants } from './aborted-run-mutants.mjs';
import { adminMutants } from './admin-mutants.mjs';
import { busMutants } from './bus-mutants.mjs';
import { cacheMutants } from './cache-mutants.mjs';
import { callMutants } from './call-mutants.mjs';
import { censusMutants } from './census-mutants.mjs';
import { claimMutants } from './claim-mutants.mjs';
import { clientMutants } from './client-mutants.mjs';
import { counterMutants } from './counter-mutants.mjs';
import { delegationMutants } from './delegation-mutants.mjs';
import { directoryMutants } from './directory-mutants.mjs';
import { editMutants } from './edit-mutants.mjs';
import { environmentMutants } from './environment-mutants.mjs';
import { evictionMutants } from './eviction-mutants.mjs';
import { flowMutants } from './flow-mutants.mjs';
import { formatMutants } from './format-mutants.mjs';
import { handlerJobMutants } from './handler-job-mutants.mjs';
import { identityMutants } from './identity-mutants.mjs';
import { jobGroupMutants } from './job-group-mutants.mjs';
import { jobMutants } from './job-mutants.mjs';
import { jobRetryMutants } from './job-retry-mutants.mjs';
import { jobStopMutants } from './job-stop-mutants.mjs';
import { leaderMutants } from './leader-mutants.mjs';
import { listMutants } from './list-mutants.mjs';
import { livenessMutants } from './liveness-mutants.mjs';
import { lockMutants } from './lock-mutants.mjs';
import { mapMutants } from './map-mutants.mjs';
import { memberMutants } from './member-mutants.mjs';
import { newcomerMutants } from './newcomer-mutants.mjs';
import { orderMutants } from './order-mutants.mjs';
import { presenceMutants } from './presence-mutants.mjs';
import { protocolMutants } from './protocol-mutants.mjs';
import { recipeMutants } from './recipe-mutants.mjs';
import { replicaMutants } from './replica-mutants.mjs';
import { requestMutants } from './request-mutants.mjs';
import { restartMutants } from './restart-mutants.mjs';
import { revocationMutants } from './revocation-mutants.mjs';
import { scheduleMutants } from './schedule-mutants.mjs';
import { sessionMutants } from './session-mutants.mjs';
import { snapshotMutants } from './snapshot-mutants.mjs';
import { staleResultMutants } from './stale-result-mutants.mjs';
import { stoppedMutants } from './stopped-mutants.mjs';
import { storageMutants } from './storage-mutants.mjs';
import { surroundingsMutants } from './surroundings-mutants.mjs';
import { transactionMutants } from './transaction-mutants.mjs';
import { valueMutants } from './value-mutants.mjs';
import { verifyMutants } from './verify-mutants.mjs';
import { versionMutants } from './version-mutants.mjs';
import { waitingMutants } from './waiting-mutants.mjs';

/** All mutants, in the order in which `npm run mutants` lists them. */
export const allMutants = [
  ...protocolMutants,
  ...leaderMutants,
  ...livenessMutants,
  ...claimMutants,
  ...identityMutants,
  ...restartMutants,
  ...snapshotMutants,
  ...sessionMutants,
  ...waitingMutants,
  ...flowMutants,
  ...formatMutants,
  ...requestMutants,
  ...delegationMutants,
  ...verifyMutants,
  ...lockMutants,
  ...revocationMutants,
  ...mapMutants,
  ...valueMutants,
  ...transactionMutants,
  ...listMutants,
  ...counterMutants,
  ...evictionMutants,
  ...clientMutants,
  ...presenceMutants,
  ...recipeMutants,
  ...replicaMutants,
  ...censusMutants,
  ...cacheMutants,
  ...memberMutants,
  ...callMutants,
  ...versionMutants,
  ...editMutants,
  ...handlerJobMutants,
  ...scheduleMutants,
  ...jobMutants,
  ...jobStopMutants,
  ...abortedRunMutants,
  ...jobGroupMutants,
  ...jobRetryMutants,
  ...adminMutants,
  ...busMutants,
  ...environmentMutants,
  ...storageMutants,
  ...directoryMutants,
  ...stoppedMutants,
  ...staleResultMutants,
  ...orderMutants,
  ...newcomerMutants,
  ...surroundingsMutants,
];
