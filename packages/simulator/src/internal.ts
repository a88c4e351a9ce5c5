/** Code that the packages of paxakos share. It can change in any release. */

export { HealingTimes } from './run/healing-times.ts';
