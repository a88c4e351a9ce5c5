// Goal: an append with a session ticket takes effect once, and always returns the same outcome, despite lost answers, expiry, snapshots
// and restarts of all nodes. Method: campaigns under every fault, which must reach each of these situations. SEEDS sets the number of
// seeds, and FROM the first seed.
import { isVerifying } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { type CampaignOptions, campaign } from '../../src/index.ts';

async function check(t: ExecutionContext, options: CampaignOptions & { readonly seeds: number }): Promise<void> {
  t.timeout(3_600_000);
  const { FROM, SEEDS } = process.env;
  const range = { from: Number(FROM ?? options.from ?? 0), seeds: Number(SEEDS ?? options.seeds) };
  const { coverage, failures, undecided, unmet } = await campaign({ ...options, ...range });
  for (const branch of options.requires ?? []) t.log(`${coverage.get(branch) ?? 0} × ${branch}`);
  t.deepEqual(
    failures.map(({ seed, violation }) => [seed, violation]),
    [],
  );
  t.is(undecided, 0);
  if (isVerifying) t.deepEqual(unmet, []);
}

test.serial('H52: a repeated append takes effect once, despite lost answers, snapshots and restarts', async (t) => {
  await check(t, {
    sessions: 'lasting',
    seeds: isVerifying ? 12 : 2,
    requires: [
      'the answer to an append with a ticket is lost',
      'a repeated append succeeds',
      'a repeated append succeeds after all nodes have restarted',
      'an outcome comes from a snapshot',
      'skipped: a repeated ticket',
      'skipped: an acknowledged ticket',
      'append: PAXAKOS_SESSION_EXPIRED',
    ],
  });
});

if (isVerifying)
  test.serial(
    'H52: a repeated append has no effect after its session has expired or has forgotten the ticket',
    async (t) => {
      await check(t, {
        sessions: 'expiring',
        // The memory checker permits 256 unapplied entries. During a flood, more than that are committed while a lost one is sent again.
        unchecked: ['memory'],
        nodes: 3,
        from: 2,
        seeds: isVerifying ? 2 : 1,
        requires: ['skipped: an expired session', 'skipped: a forgotten ticket', 'a snapshot is restored'],
      });
    },
  );
