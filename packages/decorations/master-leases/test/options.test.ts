// Goal: `masterLeases` refuses invalid options immediately, with an error that names the option, its value and the remedy.
// Method: one invalid value after another.
import test from 'ava';
import { type MasterLeasesOptions, masterLeases } from '../src/index.ts';

const wrong: readonly (readonly [options: unknown, message: RegExp])[] = [
  [7, /^masterLeases is 7: pass a plain object with any of leaseMs/],
  [null, /^masterLeases is null/],
  [{ leaseMs: 0 }, /^masterLeases\.leaseMs is 0: pass a number of milliseconds from 10/],
  [{ leaseMs: '1000' }, /^masterLeases\.leaseMs is "1000"/],
  [{ leaseMs: Number.NaN }, /^masterLeases\.leaseMs is NaN/],
  [{ leaseMs: 2 ** 31 }, /^masterLeases\.leaseMs is 2147483648/],
  [{ leaseMs: () => 1_000 }, /^masterLeases\.leaseMsMax is undefined: pass the longest time that the leaseMs/],
  [{ leaseMs: 1_000, leaseMsMax: 999 }, /^masterLeases\.leaseMsMax is 999: .*at least leaseMs/],
  [{ leaseMsMax: -1 }, /^masterLeases\.leaseMsMax is -1/],
  [{ driftMax: 0 }, /^masterLeases\.driftMax is 0: pass a number from 0\.0001 to 0\.1/],
  [{ driftMax: 0.2 }, /^masterLeases\.driftMax is 0\.2/],
  [{ measuresDrift: 'no' }, /^masterLeases\.measuresDrift is "no": pass true or false/],
  [{ wallClock: 5 }, /^masterLeases\.wallClock is 5: pass a function/],
  [{ fallback: 'stale' }, /^masterLeases\.fallback is "stale": pass 'refuse' or 'linearizable'/],
  [{ leaseMS: 1_000 }, /^masterLeases\.leaseMS is 1000: this option does not exist; the options are leaseMs/],
];

for (const [options, message] of wrong) {
  test(`masterLeases: refuses an invalid option: ${message.source.replaceAll(/[\\^]/g, '')}`, (t) => {
    t.throws(() => masterLeases(options as MasterLeasesOptions), { code: 'PAXAKOS_INVALID', message });
  });
}

test('masterLeases: can be installed without options', (t) => {
  const { name, stability, needs } = masterLeases();
  t.deepEqual({ name, stability, needs }, { name: 'masterLeases', stability: 'stable', needs: {} });
  t.notThrows(() =>
    masterLeases({ leaseMs: () => 500, leaseMsMax: 500, wallClock: Date.now, fallback: 'linearizable' }),
  );
});
