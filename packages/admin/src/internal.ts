/** Code that the packages of paxakos share. It can change in any release. */

export type { HoldIdRequest, HoldRequest } from './requests.ts';
