// Plays a transcript to the failure detector of the node `c`, whose voters are `a`, `b` and `c`, and whose last leader is `a`.
//
// A line with a time in milliseconds and `<` is an input. Lines with `#` are comments. All other lines are what the detector did:
// `>` marks an effect, and `=` a new state. `play` ignores those lines, and writes them anew.
import type { BidVerdict } from '@paxakos/core/contracts';
import type { Question } from '../src/canvass-message.ts';
import type { DetectorEffect, DetectorInput, Directive, NodeView } from '../src/detector-terms.ts';
import { FailureDetector } from '../src/failure-detector.ts';

const voters = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const kinds: Readonly<Record<string, Directive['kind']>> = {
  heartbeat: 'lead',
  proposal: 'accept',
  commit: 'commit',
  bid: 'prepare',
};

function textOf(effect: DetectorEffect): string | undefined {
  if (effect.type === 'ask') return `ask a, b: ${effect.urgency}${effect.via && `, entries via ${effect.via}`}`;
  if (effect.type === 'answer') {
    const { misses, path } = effect.answer;
    return `answer ${effect.to.id}: misses ${misses}${path.length > 0 ? `, path ${path.join(' ')}` : ''}`;
  }
  if (effect.type === 'feed') return `pass the entries on to ${effect.to.id}`;
  if (effect.type === 'detour') return effect.path ? `send calls along ${effect.path.join(' ')}` : 'end the detour';
  if (effect.type === 'survey') return 'survey the links';
  if (effect.type === 'warn') return 'warn of the detour';
  return effect.type === 'append' ? 'append a no-op' : undefined;
}

/** Stands in for the driver and for core, and writes down what happens. */
class Player {
  readonly lines: string[] = [];
  readonly #undecorated = new Set<string>();
  readonly #node: { -readonly [Name in keyof NodeView]: NodeView[Name] } = {
    id: 'c',
    leader: 'a',
    committed: 1,
    intervalMs: 500,
    answerMs: 0,
    commitMs: 0,
    hasMandate: false,
    isLeading: false,
    isBidding: false,
    isNew: false,
    mayAsk: true,
    mayAppend: true,
    voters,
    latestVoters: voters,
    mayLackDecoration: (member) => this.#undecorated.has(member),
  };
  readonly #findings = { isStandingAside: false, lossMs: 0 };
  readonly #detector = new FailureDetector(
    this.#node,
    { isStandingAside: () => this.#findings.isStandingAside, lossMs: () => this.#findings.lossMs },
    0.5,
  );
  #now = 0;
  #state = '';
  #counter = 1;
  #question = { id: 0, at: 0 };
  /** The bid that core holds back, and the last verdict on it. */
  #wanted: { readonly since: number; verdict?: BidVerdict } | undefined;

  /** Fires the timer whenever it is due until a time. That of a paused process fires only at that time. */
  runUntil(at: number, isPaused: boolean): void {
    for (;;) {
      const { dueAt } = this.#detector;
      if (dueAt > at) break;
      this.#now = isPaused ? at : Math.max(this.#now, dueAt);
      this.#step({ type: 'time', armedFor: dueAt });
    }
    this.#now = at;
  }

  take(text: string): void {
    const [verb = '', second = '', from = '', ...rest] = text.split(/[ :,]+/);
    const kind = kinds[verb];
    if (kind !== undefined && second === 'from') return this.#direct(kind, from);
    if (verb === 'answer') {
      const answer = { type: 'answer', id: this.#question.id, misses: Number(rest[1]), path: rest.slice(3) } as const;
      return this.#step({ type: 'answer', from, answer, askedAt: this.#question.at });
    }
    if (verb === 'question') {
      const urgency = rest[0] as Question['urgency'];
      const question = { type: 'question', id: 1, urgency, via: rest[3] ?? '', committed: 1 } as const;
      return this.#step({ type: 'question', from: { id: from }, question });
    }
    if (verb === 'set')
      return void Object.assign(second in this.#node ? this.#node : this.#findings, { [second]: JSON.parse(from) });
    if (text.endsWith('lacks the decoration')) return void this.#undecorated.add(verb);
    if (text === 'the node starts') return this.#step({ type: 'started', draw: 0.5 });
    if (text === 'an entry is applied') return this.#step({ type: 'applied' });
    if (text === 'a call needs a leader') return this.#want();
    if (text === 'the bid wins' || text === 'the bid fails') return this.#endBid(text === 'the bid wins');
    if (!['a dies', 'a pause ends', 'the end'].includes(text)) throw new Error(`unknown input: ${text}`);
  }

  #direct(kind: Directive['kind'], leader: string): void {
    if (kind === 'prepare') this.#counter += 1;
    else this.#node.leader = leader;
    if (kind === 'commit') this.#node.committed += 1;
    const number = { counter: this.#counter, node: leader, life: 'life' } as unknown as Directive['number'];
    const round = this.#node.committed + (kind === 'commit' ? 0 : 1);
    this.#step({ type: 'directive', kind, leader, number, rounds: { from: round, to: round }, at: this.#now });
  }

  #endBid(hasWon: boolean): void {
    Object.assign(this.#node, { isBidding: false }, hasWon && { leader: 'c', hasMandate: true, isLeading: true });
    if (hasWon) this.#step({ type: 'elected' });
    if (this.#detector.turn.name === 'appending') this.#step({ type: 'appended', draw: 0.5 });
  }

  #want(): void {
    this.#wanted ??= { since: this.#now };
    this.#step({ type: 'mayBid', since: this.#wanted.since, hasAnswered: (member) => member === 'b' });
  }

  #step(input: DetectorInput): void {
    const effects = this.#detector.step(input, this.#now);
    const state = `${this.#detector.contact.name}, ${this.#detector.turn.name}`;
    if (state !== this.#state) this.#write('=', state);
    this.#state = state;
    for (const effect of effects) {
      const text = textOf(effect);
      if (text !== undefined) this.#write('>', text);
      if (effect.type === 'ask') this.#question = { id: this.#question.id + 1, at: this.#now };
      if (effect.type === 'verdict') this.#obey(effect.verdict);
      if (effect.type === 'append' || (effect.type === 'reconsider' && this.#wanted !== undefined)) this.#want();
    }
  }

  #obey(verdict: BidVerdict): void {
    const deeds = {
      vacant: 'c bids',
      free: 'c bids, and promises itself last',
      led: 'no bid',
      unknown: 'the bid waits',
    };
    if (verdict !== this.#wanted?.verdict) this.#write('>', `verdict ${verdict}: ${deeds[verdict]}`);
    this.#wanted = verdict === 'unknown' ? { since: this.#wanted?.since ?? this.#now, verdict } : undefined;
    this.#node.isBidding = verdict === 'vacant' || verdict === 'free';
    if (verdict === 'led') this.#endBid(false);
  }

  #write(mark: string, text: string): void {
    this.lines.push(`${String(Math.round(this.#now)).padStart(5)} ${mark} ${text}`);
  }
}

/** Returns the transcript with the effects and states of today's detector. A comment stays in front of the input that follows it. */
export function play(transcript: string): string {
  const player = new Player();
  let comments: string[] = [];
  for (const line of transcript.trimEnd().split('\n')) {
    const [, at, text] = /^ *(\d+) < (.+)$/.exec(line) ?? [];
    if (line === '' || line.startsWith('#')) comments.push(line);
    if (text === undefined) continue;
    const isPaused = text === 'a pause ends';
    if (!isPaused) player.runUntil(Number(at), false);
    player.lines.push(...comments, line);
    comments = [];
    if (isPaused) player.runUntil(Number(at), true);
    player.take(text);
  }
  return `${player.lines.join('\n')}\n`;
}
