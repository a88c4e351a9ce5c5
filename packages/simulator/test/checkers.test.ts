// Goal: each checker detects the errors that it is made for. Method: a correct history, and variants with one error each. Only the
// expected checkers may report the error. Each title begins with the name of a checker.
import { IdentityError, InvariantViolation, StoppedError, StorageError } from '@paxakos/core';
import type { AnyLogEntry } from '@paxakos/core/contracts';
import type { SnapshotImage } from '@paxakos/core/internal/protocol';
import test from 'ava';
import { progressWithinMs } from '../src/checkers/progress-checker.ts';
import { linkQueueBytesMax } from '../src/engine/simulated-link.ts';
import {
  entryOf,
  foundingWith,
  identityOf,
  incarnations,
  ledByA,
  numberOf,
  ScriptedCluster,
} from './scripted-cluster.ts';

const n1 = numberOf(1, 'a');
const n2 = numberOf(2, 'c');

/** The records that `a` has written once `place(1, 'x')` has returned. */
const kept = [
  { type: 'promise', number: n1 },
  { type: 'accept', number: n1, from: 1, entries: [entryOf('x')] },
] as const;

function imageAfter(round: number, promised = n1): SnapshotImage {
  const founding = foundingWith(4);
  const { concurrency, members } = founding;
  return {
    cluster: 'test',
    node: 'a',
    incarnation: incarnations['a'] as string,
    secret: 'a'.repeat(32),
    round,
    final: false,
    founding,
    facts: { members, concurrency, nodes: [], reach: round + concurrency, epochs: [] },
    participation: { type: 'active' },
    promised,
    greatest: promised,
    accepted: [],
    committed: [],
  };
}

test('all checkers: accept a correct history', (t) => {
  const cluster = ledByA();
  const x = cluster.place(1, 'x');
  const y = cluster.place(2, 'y');
  cluster.commit('b', n1, 1);
  cluster.apply('b', 1, x, 1);
  cluster.elect(n2, ['b', 'c']);
  cluster.propose(n2, 2, entryOf('y'));
  cluster.accept('b', n2, 2, entryOf('y'));
  cluster.accept('c', n2, 2, entryOf('y'));
  cluster.commit('c', n2, 2);
  cluster.commit('b', n2, 2);
  cluster.apply('b', 2, y, 2);
  const accept = { type: 'accept', number: n1, from: 2, entries: [entryOf('y')] } as const;
  cluster.restart('a', [...kept, accept]);
  const z = cluster.invoke('z');
  cluster.settle(z, { kind: 'failed', code: 'PAXAKOS_LOST', effect: 'none', isFinal: true });
  cluster.end();
  t.deepEqual(cluster.violations, []);
});

test('H16: agreement: detects two entries for one committed round', (t) => {
  const cluster = ledByA();
  cluster.place(1, 'x');
  cluster.send('b', { type: 'entries', entries: [{ round: 1, number: n1, entry: entryOf('y') }], committed: 1 });
  t.true(cluster.failedCheckers.includes('agreement'));
});

test('agreement: detects a later proposal that replaces a chosen entry (H10, H14, H68)', (t) => {
  const cluster = ledByA();
  cluster.place(1, 'x');
  cluster.elect(n2, ['b', 'c']);
  cluster.propose(n2, 1, entryOf('y'));
  t.deepEqual(cluster.failedCheckers, ['agreement']);
});

test('agreement: detects majorities for two entries in one round', (t) => {
  const cluster = ledByA();
  const n0 = numberOf(0, 'b');
  cluster.propose(n0, 1, entryOf('y'));
  cluster.place(1, 'x');
  for (const id of ['b', 'c'])
    cluster.see({
      type: 'durable',
      life: cluster.life(id),
      records: [{ type: 'accept', number: n0, from: 1, entries: [entryOf('y')] }],
    });
  t.true(cluster.violations.some((violation) => /^agreement: .*are both chosen in round 1/.test(violation)));
});

test('integrity: detects an entry that no client appended', (t) => {
  const cluster = ledByA();
  const entry = entryOf('x');
  cluster.propose(n1, 1, entry);
  for (const id of ['a', 'b']) cluster.accept(id, n1, 1, entry);
  cluster.commit('a', n1, 1);
  cluster.end();
  t.deepEqual(cluster.failedCheckers, ['integrity']);
});

test('integrity: detects an entry in two rounds (H51)', (t) => {
  const cluster = ledByA();
  cluster.place(1, 'x');
  cluster.place(2, 'x');
  cluster.end();
  t.true(cluster.failedCheckers.includes('integrity'));
});

test('integrity: detects an entry whose fields have changed since the append (H62)', (t) => {
  const cluster = ledByA();
  cluster.invoke('x');
  const entry = entryOf('x', { type: 'add', amount: 2 });
  cluster.propose(n1, 1, entry);
  for (const id of ['a', 'b']) cluster.accept(id, n1, 1, entry);
  cluster.commit('a', n1, 1);
  cluster.end();
  t.deepEqual(cluster.failedCheckers, ['integrity']);
});

test('promises: detects a promise with a lower number than the one before (P2)', (t) => {
  const cluster = ledByA();
  cluster.promise('b', n2);
  cluster.write('b', { type: 'promise', number: n1 });
  t.deepEqual(cluster.failedCheckers, ['promises']);
});

test('promises: detects a promise that is sent before it is durable (P1, H3)', (t) => {
  const cluster = new ScriptedCluster();
  cluster.write('b', { type: 'promise', number: n1 });
  const through = Number.MAX_SAFE_INTEGER;
  const incarnation = incarnations['b'] as string;
  cluster.send('b', { type: 'promise', number: n1, incarnation, from: 1, through, accepted: [], committed: 0 });
  t.deepEqual(cluster.failedCheckers, ['promises']);
});

test('promises: detects an acceptance that is sent before it is durable (P1, H4)', (t) => {
  const cluster = ledByA();
  cluster.propose(n1, 1, entryOf('x'));
  cluster.write('b', { type: 'accept', number: n1, from: 1, entries: [entryOf('x')] });
  cluster.answer('b', n1, 1);
  t.deepEqual(cluster.failedCheckers, ['promises']);
});

test('promises: detects a promise that was never stored, even if a greater one was stored (P1)', (t) => {
  const cluster = ledByA();
  cluster.promise('b', n2);
  const message = {
    incarnation: incarnations['b'] as string,
    from: 1,
    through: Number.MAX_SAFE_INTEGER,
    accepted: [],
    committed: 0,
  };
  cluster.send('b', { type: 'promise', number: n1, ...message });
  t.deepEqual(cluster.violations, []);
  cluster.send('b', { type: 'promise', number: numberOf(1, 'c'), ...message });
  t.deepEqual(cluster.failedCheckers, ['promises']);
});

for (const source of ['records', 'a snapshot']) {
  test(`promises: detects a lower promise that is stored or sent after a restart from ${source} (P2)`, (t) => {
    const restarted = (): ScriptedCluster => {
      const cluster = ledByA();
      cluster.promise('a', n2);
      if (source === 'records') cluster.restart('a', [{ type: 'promise', number: n2 }]);
      else cluster.reopen('a', [], imageAfter(0, n2));
      t.deepEqual(cluster.violations, []);
      return cluster;
    };
    const written = restarted();
    written.write('a', { type: 'promise', number: n1 });
    t.deepEqual(written.failedCheckers, ['promises']);
    const said = restarted();
    const message = { incarnation: incarnations['a'] as string, from: 1, through: Number.MAX_SAFE_INTEGER };
    said.send('a', { type: 'promise', number: n1, ...message, accepted: [], committed: 0 });
    t.deepEqual(said.failedCheckers, ['promises']);
  });
}

test('one value: detects a record or a snapshot whose entry differs from the accepted one (P4)', (t) => {
  const [promise] = kept;
  const other = { type: 'accept', number: n1, from: 1, entries: [entryOf('y')] } as const;
  const records = ledByA();
  records.place(1, 'x');
  records.restart('a', [promise, other]);
  t.deepEqual(records.failedCheckers, ['one value']);
  for (const id of ['x', 'y']) {
    const cluster = ledByA();
    cluster.place(1, 'x');
    cluster.restart('a', [], { ...imageAfter(0), accepted: [{ round: 1, number: n1, entry: entryOf(id) }] });
    t.deepEqual(cluster.failedCheckers, id === 'x' ? [] : ['one value']);
  }
});

test('agreement: detects a committed entry that is stored or read back with different bytes', (t) => {
  const other = { type: 'entries', entries: [{ round: 1, number: n1, entry: entryOf('y') }] } as const;
  const written = ledByA();
  written.place(1, 'x');
  written.record('c', other);
  t.deepEqual(written.failedCheckers, ['agreement']);
  const read = ledByA();
  read.place(1, 'x');
  read.restart('a', [...kept, other]);
  t.deepEqual(read.failedCheckers, ['agreement']);
});

test('one value: detects a number that is used for two entries (P4, H13)', (t) => {
  const cluster = ledByA();
  cluster.propose(n1, 1, entryOf('x'));
  cluster.propose(n1, 1, entryOf('y'));
  t.deepEqual(cluster.failedCheckers, ['one value']);
});

test("one value: detects a node that uses another node's coordination number (H69)", (t) => {
  const cluster = ledByA();
  cluster.send('b', { type: 'prepare', number: n1, from: 1 });
  t.deepEqual(cluster.failedCheckers, ['one value']);
});

test('mandate: detects a proposal backed by promises from only a minority (P5)', (t) => {
  const cluster = new ScriptedCluster();
  cluster.elect(n1, ['a']);
  cluster.propose(n1, 1, entryOf('x'));
  t.deepEqual(cluster.failedCheckers, ['mandate']);
});

test('mandate: does not count promises that cover only later rounds (P5)', (t) => {
  const cluster = new ScriptedCluster();
  cluster.promise('a', n1);
  cluster.promise('b', n1, 2);
  cluster.propose(n1, 1, entryOf('x'));
  t.deepEqual(cluster.failedCheckers, ['mandate']);
});

test('mandate: detects a proposal backed by promises from another cluster (P5, H68)', (t) => {
  const cluster = new ScriptedCluster(1);
  cluster.elect(n1, ['a', 'b']);
  const fields = { type: 'dismiss', node: 'b' };
  cluster.see({ type: 'invoked', operation: { entry: { id: 'x', ...fields }, node: 'a' } });
  cluster.propose(n1, 1, entryOf('x', fields));
  for (const id of ['a', 'b']) cluster.accept(id, n1, 1, entryOf('x', fields));
  cluster.commit('a', n1, 1);
  t.deepEqual(cluster.failedCheckers, []);
  cluster.propose(n1, 2, entryOf('y'));
  t.deepEqual(cluster.failedCheckers, ['mandate']);
});

for (const accepts of [true, false]) {
  test(`mandate: ${accepts ? 'counts the promise of a leader that has accepted its own proposal' : 'ignores the promise of a leader that has not accepted its own proposal'} (P5)`, (t) => {
    const cluster = new ScriptedCluster(1);
    cluster.elect(n1, ['b', 'c']);
    const fields = { type: 'dismiss', node: 'b' };
    cluster.see({ type: 'invoked', operation: { entry: { id: 'x', ...fields }, node: 'a' } });
    cluster.propose(n1, 1, entryOf('x', fields));
    for (const id of accepts ? ['a', 'c'] : ['b', 'c']) cluster.accept(id, n1, 1, entryOf('x', fields));
    cluster.commit('a', n1, 1);
    t.deepEqual(cluster.failedCheckers, []);
    cluster.propose(n1, 2, entryOf('y'));
    t.deepEqual(cluster.failedCheckers, accepts ? [] : ['mandate']);
  });
}

test('mandate: detects a proposal beyond the window (P9, H29)', (t) => {
  const cluster = ledByA();
  cluster.propose(n1, 5, entryOf('x'));
  t.deepEqual(cluster.failedCheckers, ['mandate']);
});

test('quorum: detects a commit that only one of three voters has accepted (P6, H11)', (t) => {
  const cluster = ledByA();
  cluster.invoke('x');
  cluster.propose(n1, 1, entryOf('x'));
  cluster.accept('a', n1, 1, entryOf('x'));
  cluster.commit('a', n1, 1);
  t.deepEqual(cluster.failedCheckers, ['quorum']);
});

test('quorum: does not add up acceptances under different numbers (P6, H10)', (t) => {
  const cluster = ledByA();
  cluster.invoke('x');
  cluster.propose(n1, 1, entryOf('x'));
  cluster.accept('a', n1, 1, entryOf('x'));
  cluster.elect(n2, ['b', 'c']);
  cluster.propose(n2, 1, entryOf('x'));
  cluster.accept('c', n2, 1, entryOf('x'));
  cluster.send('c', { type: 'commit', number: n2, from: 1, ids: [entryOf('x').id] });
  t.deepEqual(cluster.failedCheckers, ['quorum']);
});

test('order of application: detects a skipped round (P12)', (t) => {
  const cluster = ledByA();
  cluster.place(1, 'x');
  const y = cluster.place(2, 'y');
  cluster.apply('b', 2, y, 2);
  t.deepEqual(cluster.failedCheckers, ['order of application']);
});

test('order of application: detects an entry that is applied twice (P12, H38)', (t) => {
  const cluster = ledByA();
  const x = cluster.place(1, 'x');
  cluster.apply('a', 1, x, 1);
  t.deepEqual(cluster.failedCheckers, ['order of application']);
});

test('order of application: detects apply events that skip a round', (t) => {
  const cluster = ledByA();
  cluster.event('a', { type: 'apply', round: 1, entry: undefined, outcome: undefined, change: undefined });
  cluster.event('a', { type: 'apply', round: 3, entry: undefined, outcome: undefined, change: undefined });
  t.deepEqual(cluster.failedCheckers, ['order of application']);
});

test('state equality: detects a different state or outcome (H61)', (t) => {
  const cluster = ledByA();
  const x = cluster.place(1, 'x');
  cluster.apply('b', 1, x, 7);
  t.deepEqual(cluster.failedCheckers, ['state equality']);
});

test('state equality: detects a snapshot that thaws to a different state', (t) => {
  const cluster = ledByA();
  cluster.place(1, 'x');
  cluster.see({ type: 'thawed', life: cluster.life('c'), digest: 'something else' });
  cluster.event('c', { type: 'install', round: 1 });
  t.deepEqual(cluster.failedCheckers, ['state equality']);
});

test('state equality: detects a snapshot whose members or window differ from the log (P9)', (t) => {
  const image = imageAfter(1);
  const differences = [{}, { members: image.facts.members.slice(1) }, { concurrency: 5 }];
  const failedCheckers = differences.map((difference) => {
    const cluster = ledByA();
    cluster.place(1, 'x');
    cluster.see({
      type: 'saved',
      life: cluster.life('a'),
      image: { ...image, facts: { ...image.facts, ...difference } },
      bytes: 0,
    });
    return cluster.failedCheckers;
  });
  t.deepEqual(failedCheckers, [[], ['state equality'], ['state equality']]);
});

test('state equality: detects an append that returns the wrong outcome or round', (t) => {
  const cluster = ledByA();
  const x = cluster.invoke('x');
  cluster.propose(n1, 1, entryOf('x'));
  for (const id of ['a', 'b']) cluster.accept(id, n1, 1, entryOf('x'));
  cluster.commit('a', n1, 1);
  cluster.settle(x, { kind: 'applied', round: 1, outcome: 1 });
  t.deepEqual(cluster.violations, []);
  cluster.settle(x, { kind: 'applied', round: 1, outcome: 2 });
  t.deepEqual(cluster.failedCheckers, ['state equality']);
  const elsewhere = ledByA();
  const y = elsewhere.invoke('y');
  elsewhere.settle(y, { kind: 'applied', round: 1, outcome: 1 });
  t.deepEqual(elsewhere.failedCheckers, ['state equality']);
});

test('durability: detects an acknowledged entry that is not in the log (H16)', (t) => {
  const cluster = ledByA();
  const x: AnyLogEntry = cluster.invoke('x');
  cluster.settle(x, { kind: 'committed', round: 1 });
  t.deepEqual(cluster.failedCheckers, ['durability']);
});

test('durability: detects a promise or an acceptance that is missing after a restart (H1, H43)', (t) => {
  const whole = ledByA();
  whole.place(1, 'x');
  whole.restart('a', kept);
  t.deepEqual(whole.failedCheckers, []);
  const promise = ledByA();
  promise.restart('b', []);
  t.deepEqual(promise.failedCheckers, ['durability']);
  const acceptance = ledByA();
  acceptance.place(1, 'x');
  acceptance.restart('a', kept.slice(0, 1));
  t.deepEqual(acceptance.failedCheckers, ['durability']);
});

test('durability: detects a snapshot that lacks a promise or a later acceptance (P3, H36)', (t) => {
  const whole = ledByA();
  whole.place(1, 'x');
  whole.restart('a', [], imageAfter(1));
  t.deepEqual(whole.failedCheckers, []);
  const promise = ledByA();
  promise.place(1, 'x');
  promise.restart('a', [], imageAfter(1, numberOf(0, 'a')));
  t.deepEqual(promise.failedCheckers, ['durability']);
  const acceptance = ledByA();
  acceptance.place(1, 'x');
  acceptance.restart('a', [], imageAfter(0));
  t.deepEqual(acceptance.failedCheckers, ['durability']);
});

test('durability: detects a storage that reopens empty or with another incarnation, unless a fault wiped it', (t) => {
  const identity = identityOf('b', incarnations['d']);
  for (const found of [[], [identity]]) {
    const wiped = ledByA();
    wiped.reopen('b', found);
    t.deepEqual(wiped.failedCheckers, ['durability']);
    const forgetful = ledByA();
    forgetful.see({ type: 'forgot', disk: 'b' });
    forgetful.reopen('b', found);
    t.deepEqual(forgetful.violations, []);
    forgetful.reopen('b', found);
    t.deepEqual(forgetful.violations, []);
  }
});

test('durability: detects a commit, an entry or a snapshot that is missing after a restart (H43)', (t) => {
  const commit = { type: 'commit', number: n1, from: 1, to: 1 } as const;
  const entries = { type: 'entries', entries: [{ round: 1, number: n1, entry: entryOf('x') }] } as const;
  for (const record of [commit, entries]) {
    const whole = ledByA();
    whole.place(1, 'x');
    whole.record('a', record);
    whole.restart('a', [...kept, record]);
    whole.restart('a', [], imageAfter(1));
    t.deepEqual(whole.violations, []);
    const gone = ledByA();
    gone.place(1, 'x');
    gone.record('a', record);
    gone.restart('a', kept);
    t.deepEqual(gone.failedCheckers, ['durability']);
  }
  const covered = ledByA();
  covered.place(1, 'x');
  covered.write('a', commit);
  covered.see({ type: 'saving', life: covered.life('a') });
  covered.see({ type: 'durable', life: covered.life('a'), records: [commit] });
  covered.restart('a', kept);
  t.deepEqual(covered.violations, []);
  covered.record('a', commit);
  covered.restart('a', kept);
  t.deepEqual(covered.failedCheckers, ['durability']);
  const snapshot = ledByA();
  snapshot.place(1, 'x');
  snapshot.see({ type: 'saved', life: snapshot.life('a'), image: imageAfter(1), bytes: 0 });
  snapshot.restart('a', kept);
  t.deepEqual(snapshot.failedCheckers, ['durability']);
});

test('honesty: detects an append that fails without effect although its entry is in the log (H53)', (t) => {
  const cluster = ledByA();
  const x = cluster.place(1, 'x');
  cluster.settle(x, { kind: 'failed', code: 'PAXAKOS_LOST', effect: 'none', isFinal: false });
  t.true(cluster.failedCheckers.includes('honesty'));
});

test('honesty: detects an entry that is committed after its append failed without effect (H53)', (t) => {
  const cluster = ledByA();
  const x = cluster.invoke('x');
  cluster.propose(n1, 1, entryOf('x'));
  cluster.settle(x, { kind: 'failed', code: 'PAXAKOS_LOST', effect: 'none', isFinal: true });
  for (const id of ['a', 'b']) cluster.accept(id, n1, 1, entryOf('x'));
  cluster.commit('a', n1, 1);
  cluster.settle(x, { kind: 'unknown' });
  t.deepEqual(cluster.failedCheckers, ['honesty']);
});

test('participation: detects a vote from an incarnation that is not in the log (P10, H6)', (t) => {
  const cluster = ledByA();
  cluster.send('d', {
    type: 'rejection',
    number: n1,
    incarnation: incarnations['d'] as string,
    round: 1,
    data: new Uint8Array(),
  });
  t.deepEqual(cluster.failedCheckers, ['participation']);
});

test("participation: detects a vote under another node's incarnation (P10)", (t) => {
  const cluster = ledByA();
  cluster.send('c', {
    type: 'rejection',
    number: n1,
    incarnation: incarnations['b'] as string,
    round: 1,
    data: new Uint8Array(),
  });
  t.deepEqual(cluster.failedCheckers, ['participation']);
});

test('participation: detects a vote from a node that has never been active (P10, H70)', (t) => {
  const cluster = ledByA();
  cluster.event('c', { type: 'activate', participation: { type: 'passive' } });
  cluster.send('c', {
    type: 'rejection',
    number: n1,
    incarnation: incarnations['c'] as string,
    round: 1,
    data: new Uint8Array(),
  });
  t.deepEqual(cluster.failedCheckers, ['participation']);
});

for (const ends of [true, false])
  test(`one life: ${ends ? 'accepts a vote from a clone after the original ended' : 'detects a vote from a clone while the original votes'} (P15, H73)`, (t) => {
    const cluster = ledByA();
    const incarnation = incarnations['b'] as string;
    const vote = { type: 'rejection', number: n1, incarnation, round: 1, data: new Uint8Array() } as const;
    const clone = cluster.clone('b');
    cluster.send('b', vote);
    if (ends) cluster.life('b').end();
    cluster.see({ type: 'sent', life: clone, to: [], message: vote });
    t.deepEqual(cluster.failedCheckers, ends ? [] : ['one life']);
  });

test('one life: a node may halt in favour of its clone only if no vote binds it', (t) => {
  const vote = { number: n1, incarnation: incarnations['c'] as string };
  const abstention = { type: 'abstention', ...vote, data: new Uint8Array() } as const;
  const verdicts = [abstention, { ...abstention, type: 'support', beat: 1, committed: 0 } as const].map((first) => {
    const cluster = ledByA();
    const clone = cluster.clone('c');
    cluster.send('c', first);
    cluster.event('c', { type: 'failure', error: new IdentityError('cloned', 'proof') });
    cluster.see({ type: 'sent', life: clone, to: [], message: abstention });
    return cluster.failedCheckers.includes('one life');
  });
  t.deepEqual(verdicts, [false, true]);
});

test('one life: accepts a clone of a node whose storage has failed, but no further vote of that node', (t) => {
  const cluster = ledByA();
  const vote = {
    type: 'rejection',
    number: n1,
    incarnation: incarnations['b'] as string,
    round: 1,
    data: new Uint8Array(),
  } as const;
  const clone = cluster.clone('b');
  cluster.send('b', vote);
  cluster.event('b', { type: 'failure', error: new StorageError('PAXAKOS_STORAGE_POISONED', 'EIO') });
  cluster.see({ type: 'sent', life: clone, to: [], message: vote });
  t.false(cluster.failedCheckers.includes('one life'));
  cluster.send('b', vote);
  t.true(cluster.failedCheckers.includes('one life'));
});

test('invariants: detects a node that stops with an IdentityError although no other process has its id', (t) => {
  const failure = { type: 'failure', error: new IdentityError('cloned', 'proof') } as const;
  const alone = ledByA();
  alone.event('b', failure);
  t.deepEqual(alone.failedCheckers, ['invariants']);
  const cloned = ledByA();
  cloned.see({ type: 'conflicting', node: 'b', codes: ['PAXAKOS_CLONED'] });
  cloned.event('b', failure);
  t.deepEqual(cloned.violations, []);
  cloned.event('b', { type: 'failure', error: new IdentityError('occupied', 'proof') });
  t.deepEqual(cloned.failedCheckers, ['invariants']);
});

test('invariants: detects a node that breaks a rule, ejects its state, or reports a peer as faulty', (t) => {
  const events = [
    { type: 'failure', error: new InvariantViolation('P2') },
    { type: 'failure', error: new Error('anything') },
    { type: 'eject', reason: new Error('apply threw'), round: 3 },
    { type: 'hookError', hook: 'retry', error: new Error('it threw') },
    {
      type: 'trouble',
      trouble: { type: 'refused', peer: 'b', reason: 'the peer proposes two entries under one number in round 1 (P4)' },
    },
  ] as const;
  for (const event of events) {
    const cluster = ledByA();
    cluster.event('a', event);
    t.deepEqual(cluster.failedCheckers, ['invariants'], event.type);
  }
});

test('invariants: detects a storage error that is not explained by a disk fault in the same life', (t) => {
  const rows = [
    ['PAXAKOS_STORAGE_FULL', 'ENOSPC', 'EIO'],
    ['PAXAKOS_STORAGE_POISONED', 'EIO', 'ENOSPC'],
    ['PAXAKOS_STORAGE_FAILED', 'hang', 'flip'],
    ['PAXAKOS_STORAGE_CORRUPT', 'flip', 'EIO'],
  ] as const;
  for (const [code, by, other] of rows) {
    const error = new StorageError(code, 'no');
    const failures = [
      (cluster: ScriptedCluster) => cluster.event('a', { type: 'failure', error }),
      (cluster: ScriptedCluster) => cluster.event('a', { type: 'hookError', hook: 'catchUp: readSnapshot', error }),
      (cluster: ScriptedCluster) => cluster.see({ type: 'refused', life: cluster.life('a'), what: 'start', error }),
    ];
    for (const fail of failures) {
      const explained = ledByA();
      explained.see({ type: 'harmed', life: explained.life('a'), by });
      fail(explained);
      t.deepEqual(explained.violations, [], code);
      const alone = ledByA();
      alone.see({ type: 'harmed', life: alone.life('a'), by: other });
      alone.see({ type: 'harmed', life: alone.life('b'), by });
      fail(alone);
      t.deepEqual(alone.failedCheckers, ['invariants'], code);
    }
    const former = ledByA();
    former.see({ type: 'harmed', life: former.life('b'), by });
    former.restart('b', [{ type: 'promise', number: n1 }]);
    former.event('b', { type: 'failure', error });
    t.deepEqual(former.failedCheckers, ['invariants'], code);
  }
  const shut = ledByA();
  shut.event('a', { type: 'failure', error: new StoppedError('append') });
  t.deepEqual(shut.failedCheckers, ['invariants']);
});

test('linearizability: detects an outcome that no ordering of the operations explains', (t) => {
  const cluster = ledByA();
  const x = cluster.place(1, 'x');
  const y = cluster.invoke('y');
  cluster.settle(y, { kind: 'applied', round: 2, outcome: 1 });
  cluster.end();
  t.true(cluster.failedCheckers.includes('linearizability'), `${x.id} and ${y.id}`);
});

test('progress: detects a healthy majority that makes no progress', (t) => {
  const cluster = ledByA();
  cluster.see({ type: 'surveyed', majority: undefined, stillMs: 60_000 });
  cluster.see({ type: 'surveyed', majority: ['a', 'b'], stillMs: progressWithinMs });
  t.deepEqual(cluster.violations, []);
  cluster.see({ type: 'surveyed', majority: ['a', 'b'], stillMs: progressWithinMs + 200 });
  t.deepEqual(cluster.violations, [
    'progress: the log has not advanced for 5200 ms, although a, b are a healthy majority',
  ]);
});

/**
 * Returns an entry of 1,000 bytes. A queue may hold 256 such entries in addition to its limit. The limit is 20,000 bytes for writes
 * and proposals, and 0 for entries that are not applied.
 */
function longEntry(round: number) {
  const { bytes } = entryOf(`e${round}`, { type: 'write', key: 'x', value: 1, filling: '' });
  const entry = entryOf(`e${round}`, { type: 'write', key: 'x', value: 1, filling: 'x'.repeat(1_000 - bytes.length) });
  return { round, number: n1, entry };
}

/** Calls a function for each round until the memory checker reports a violation. Returns the round, and the report. */
function roundsUntilFull(cluster: ScriptedCluster, perform: (round: number) => void): readonly [number, string] {
  const found = () => cluster.violations.find((violation) => violation.startsWith('memory: '));
  for (let round = 1; ; round += 1) {
    perform(round);
    const violation = found();
    if (violation !== undefined) return [round, violation];
  }
}

function acceptLong(cluster: ScriptedCluster, round: number): void {
  const { entry } = longEntry(round);
  cluster.propose(n1, round, entry);
  cluster.accept('b', n1, round, entry);
}

test('memory: detects too many bytes waiting to be written to disk (H87)', (t) => {
  const cluster = ledByA();
  for (let round = 1; round < 200; round += 1) cluster.record('b', { type: 'entries', entries: [longEntry(round)] });
  t.false(cluster.failedCheckers.includes('memory'), 'these writes are durable');
  const [round, problem] = roundsUntilFull(cluster, (each) =>
    cluster.write('b', { type: 'accept', number: n1, from: each, entries: [longEntry(each).entry] }),
  );
  t.is(round, 277);
  t.is(problem, 'memory: b holds 277000 bytes of writes that wait for the disk, but at most 276000 are permitted');
});

test('memory: detects too many bytes of uncommitted proposals', (t) => {
  const cluster = ledByA();
  acceptLong(cluster, 1);
  cluster.commit('b', n1, 1);
  const [round, problem] = roundsUntilFull(cluster, (each) => acceptLong(cluster, each + 1));
  t.is(round, 277);
  t.regex(problem, /^memory: b holds 277000 bytes of proposals that are not committed/);
});

test('memory: detects too many bytes of unapplied entries', (t) => {
  const cluster = ledByA();
  const [round, problem] = roundsUntilFull(cluster, (each) => {
    acceptLong(cluster, each);
    cluster.commit('b', n1, each);
    if (each <= 10)
      cluster.event('b', { type: 'apply', round: each, entry: undefined, outcome: null, change: undefined });
  });
  t.is(round, 267);
  t.regex(problem, /^memory: b holds 257000 bytes of entries that are not applied/);
});

test('memory: detects too many bytes of frames queued on the links', (t) => {
  const cluster = ledByA();
  const waitingBytes = linkQueueBytesMax * 10;
  cluster.see({ type: 'congested', life: cluster.life('a'), waitingBytes });
  t.deepEqual(cluster.violations, []);
  cluster.see({ type: 'congested', life: cluster.life('a'), waitingBytes: waitingBytes + 1 });
  t.regex(cluster.violations[0] ?? '', /^memory: a holds \d+ bytes of frames that wait for the links/);
});
