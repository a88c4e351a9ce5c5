// Goal: under every fault, a node that may vote notices within two intervals that it is cut off. Method: simulated clusters; each
// node is checked every 20 ms, by its own clock.
import { defineDecoration } from '@paxakos/core';
import { campaign } from '@paxakos/simulator';
import { coverageFloor, seedCount } from '@paxakos/testing';
import test from 'ava';
import { heartbeats } from '../../src/index.ts';

const intervalMs = 300;
const lookEveryMs = 20;

/** Records whether the node is stopping, and when its own voter last rejected an entry. The simulator causes such rejections. */
const voterProbe = defineDecoration()({
  name: 'voterProbe',
  inert: { rejectedAt: 0, isStopping: false },
  install({ aroundVoter, clock, signal }) {
    let rejectedAt = 0;
    aroundVoter((next) => ({
      contemplateProposal(proposal) {
        const vote = next.contemplateProposal(proposal);
        if (vote.vote === 'nay') rejectedAt = clock.now();
        return vote;
      },
    }));
    return {
      get rejectedAt() {
        return rejectedAt;
      },
      get isStopping() {
        return signal.aborted;
      },
    };
  },
});

test('heartbeats: under all faults, a node notices within two intervals that it is cut off', async (t) => {
  const seen = { cutOff: 0, inTouch: 0 };
  const { failures } = await campaign({
    // With the seeds 234, 237 and 243, a leader is replaced during a heartbeat.
    from: 234,
    seeds: seedCount(10, 3),
    requires: [],
    decorate: (builder) => builder.with(voterProbe).with(heartbeats({ intervalMs, leaderIntervalMs: 100 })),
    drive(node, { clock, id, reportViolation, signal }) {
      let lookedAt = clock.now();
      let since = lookedAt;
      // A leader sends heartbeats only while a majority answers them.
      node.on('directive', ({ at, kind }) => {
        if (kind === 'lead') since = Math.max(since, at);
      });
      node.heartbeats.onChange((isCutOff) => {
        // Before a node reports that it is cut off, it tries to reach a majority for half an interval.
        const aliveMs = clock.now() - (node.heartbeats.lastAliveAt ?? 0);
        if (isCutOff && aliveMs < intervalMs / 2 - 1)
          reportViolation(`${id} reports that it is cut off ${aliveMs} ms after a sign of life`);
      });
      const look = (): void => {
        if (signal.aborted || node.voterProbe.isStopping) return;
        const now = clock.now();
        const { isCutOff, lastAliveAt = 0 } = node.heartbeats;
        const mayVote =
          node.participation.type !== 'passive' && node.status !== 'disoriented' && node.status !== 'failed';
        // A node that may not vote, or whose disk has failed, notices nothing. Neither does a leader whose own voter rejects its
        // heartbeats. If a process was paused, or its clock changed its rate, its timers fire at the wrong time once.
        if (!mayVote) since = Math.max(since, now);
        if (node.status === 'leading') since = Math.max(since, node.voterProbe.rejectedAt);
        if (now - lookedAt > lookEveryMs * 1.5) since = now + intervalMs * 2;
        lookedAt = now;
        const silentMs = now - Math.max(lastAliveAt, since);
        if (isCutOff) seen.cutOff += 1;
        else seen.inTouch += 1;
        if (!isCutOff && silentMs > intervalMs * 2 + lookEveryMs)
          reportViolation(`${id} has heard nothing for ${silentMs} ms, but does not report that it is cut off`);
        clock.after(lookEveryMs, look);
      };
      look();
    },
  });
  t.deepEqual(
    failures.map(({ seed, violation }) => ({ seed, violation })),
    [],
  );
  t.true(seen.cutOff > coverageFloor(100) && seen.inTouch > 1_000, JSON.stringify(seen));
});
