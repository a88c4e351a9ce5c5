import type { RoundNum } from '@paxakos/core/contracts';
import type { SessionReport } from './session-report.ts';
import type { SessionView } from './session-view.ts';

interface MirroredClaim {
  readonly token?: number;
  readonly place: number;
}

/** The claims of one session, according to the most recent report. The mirror never goes back to an earlier round. */
export class SessionMirror implements SessionView {
  #round: RoundNum = 0;
  #claims = new Map<string, MirroredClaim>();
  summary = '';

  /** Takes over a report unless it is outdated. Returns the ids of the claims that have changed. */
  update(round: RoundNum, { summary, claims }: SessionReport): readonly string[] {
    if (round < this.#round) return [];
    const before = this.#claims;
    this.#round = round;
    this.summary = summary;
    this.#claims = new Map(claims.map(([claim, token, place]) => [claim, token === 0 ? { place } : { token, place }]));
    return [...new Set([...before.keys(), ...this.#claims.keys()])].filter((claim) => {
      const [old, current] = [before.get(claim), this.#claims.get(claim)];
      return old?.token !== current?.token || old?.place !== current?.place;
    });
  }

  find(claim: string): MirroredClaim | undefined {
    return this.#claims.get(claim);
  }

  session(): object | undefined {
    return this.#claims.size > 0 ? this : undefined;
  }

  claimsOf(): ReadonlySet<string> {
    return new Set(this.#claims.keys());
  }
}
