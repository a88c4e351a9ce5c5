// Progress: as long as a majority is healthy, the log advances even during faults. Healthy nodes are running, can reach one another, still
// have their data and states, and have working disks and clocks. Nothing that happens to the other nodes may stall the healthy majority.
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';

/** The time within which a healthy majority must make progress, in simulated milliseconds. */
export const progressWithinMs = 5_000;

export class ProgressChecker implements Checker {
  readonly #reportViolation: ReportViolation;

  constructor(reportViolation: ReportViolation) {
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    if (observation.type !== 'surveyed' || observation.majority === undefined) return;
    const { majority, stillMs } = observation;
    if (stillMs > progressWithinMs)
      this.#reportViolation(
        `the log has not advanced for ${Math.round(stillMs)} ms, although ${majority.join(', ')} are a healthy majority`,
      );
  }
}
