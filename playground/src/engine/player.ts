import { type Chapter, record, type Tour } from '../tours/tour.ts';
import { tours } from '../tours/tours.ts';
import { type Action, restartsAll } from './action.ts';
import { isTelling } from './cargo.ts';
import { actionsMax } from './limits.ts';
import { formatPermalink, LinkError, parsePermalink, parseTourLink, quoted } from './permalink.ts';
import { Run } from './run.ts';
import { environmentChoices } from './settings.ts';
import { corruptedIds, type Moment } from './view.ts';

export const speeds = [0.05, 0.1, 0.25, 0.5, 1, 2] as const;
const speedAtFirst = 0.25;

/** A new run is shown from this time on, when the cluster is founded and has some entries. */
const firstScene = 'v=1&seed=1&at=5900&do=100.append.a_2500.load.5_4500.load.1';
/** A step ends after this many simulated milliseconds if no message arrives. */
const stepMsMax = 1_000;
/** A longer frame counts as this many real milliseconds. A slow device therefore slows the run down, and does not fall behind. */
const frameMsMax = 100;
/** A notice disappears once the run has played for this many real milliseconds. */
const noticeMs = 10_000;

/**
 * Shows a run at a time of the user's choice. To look at the past only reads the recording. An action in the past replays the run up to
 * that time, and forks it there. The calls take effect one after another.
 */
export class Player {
  run = new Run(1);
  /** The time that is shown. It is never after the head of the run. */
  time = 0;
  speed: number = speedAtFirst;
  isPlaying = false;
  tour: (Tour & { readonly chapters: readonly Chapter[] }) | undefined;
  /** The run that is being computed, and the time that it must reach. */
  replay: { readonly run: Run; readonly to: number } | undefined;
  onChange = (): void => {};
  #queue = Promise.resolve();
  #waiting = 0;
  #notice: { readonly text: string; playedMs: number } | undefined;

  /** Something that the user should know about the last call. It may quote a link, so show it only as text. */
  get notice(): string | undefined {
    return this.#notice !== undefined && this.#notice.playedMs < noticeMs ? this.#notice.text : undefined;
  }

  set notice(text: string | undefined) {
    this.#notice = text === undefined ? undefined : { text, playedMs: 0 };
    this.onChange();
  }

  get moment(): Moment {
    return this.run.recording.momentAt(this.time);
  }

  get isBusy(): boolean {
    return this.#waiting > 0;
  }

  /** The position of the shown chapter in its tour. */
  get chapterIndex(): number {
    return Math.max(0, this.tour?.chapters.findLastIndex(({ from }) => from <= this.time) ?? 0);
  }

  get chapter(): Chapter | undefined {
    return this.tour?.chapters[this.chapterIndex];
  }

  /** The times that can be shown. */
  get span(): { readonly from: number; readonly to: number } {
    const { chapters } = this.tour ?? {};
    return { from: chapters?.[0]?.from ?? 0, to: chapters?.at(-1)?.to ?? this.run.end };
  }

  /** Opens the fragment of a URL: a permalink, `tour=NAME`, a bookmark, or nothing for a new run. A bad link gives a new run and a notice. */
  open(fragment: string, autoplays = true): Promise<void> {
    this.replay?.run.abandon();
    return this.#enqueue(async () => {
      this.notice = undefined;
      try {
        if (fragment.startsWith('tour=')) await this.#openTour(fragment, autoplays);
        else await this.#openRun(fragment || firstScene, autoplays && fragment === '');
      } catch (error) {
        if (!(error instanceof LinkError)) throw error;
        await this.#openRun(firstScene, autoplays);
        this.notice = `This link does not open: ${error.message}. A new run has begun instead.`;
      }
    });
  }

  /** Pauses, and resolves to the fragment that restores the shown moment. */
  async permalink(): Promise<string> {
    this.setPlaying(false);
    await this.#enqueue(() => this.#moveTo(Math.ceil(this.time)));
    return this.bookmark;
  }

  /** The fragment that restores the shown moment, within its tour if there is one. Unlike `permalink`, it needs no time and does not pause. */
  get bookmark(): string {
    const at = Math.floor(this.time);
    if (this.tour !== undefined) return `tour=${this.tour.name}&at=${at}`;
    const { recording, script, seed } = this.run;
    return formatPermalink({ seed, script, at, fingerprint: recording.momentAt(at).fingerprint });
  }

  setPlaying(isPlaying: boolean): void {
    const { chapter, time, tour } = this;
    if (isPlaying && chapter !== undefined && time >= chapter.to) {
      if (chapter !== tour?.chapters.at(-1)) return this.showChapter(this.chapterIndex + 1);
      void this.leaveTour();
    }
    this.isPlaying = isPlaying;
    this.onChange();
  }

  setSpeed(speed: number): void {
    this.speed = speed;
    this.onChange();
  }

  /** Plays a chapter of the tour from its beginning. */
  showChapter(index: number): void {
    const chapter = this.tour?.chapters[index];
    if (chapter === undefined) return;
    [this.time, this.speed, this.isPlaying] = [chapter.from, chapter.speed, true];
    this.onChange();
  }

  /** Keeps the run of the tour up to the shown time, for the user to go on with. */
  leaveTour(): Promise<void> {
    return this.#enqueue(async () => {
      await this.#forkAt(Math.ceil(this.time));
    });
  }

  /** Moves on by the real time since the last frame. Does nothing while another call is at work. */
  async tick(realMs: number): Promise<void> {
    if (!this.isPlaying || this.isBusy) return;
    await this.#enqueue(async () => {
      const [stop, playedMs] = [this.chapter?.to ?? this.run.end, Math.min(realMs, frameMsMax)];
      if (this.#notice !== undefined) this.#notice.playedMs += playedMs;
      await this.#moveTo(Math.min(this.time + playedMs * this.speed, stop));
      if (this.time >= stop) this.isPlaying = false;
    });
  }

  /** Pauses at a time that the run has reached, or computes the run up to a later one. */
  seek(time: number): Promise<void> {
    this.isPlaying = false;
    return this.#enqueue(async () => {
      await this.#compute(this.run, Math.min(time, this.span.to));
      await this.#moveTo(time);
    });
  }

  /** Pauses at the next or the previous arrival of a message. Skips heartbeats and other routine. */
  step(direction: 1 | -1): Promise<void> {
    this.isPlaying = false;
    return this.#enqueue(() => (direction === 1 ? this.#stepForward() : this.#stepBack()));
  }

  /** Performs an action at the shown time. All that would have happened later is dropped. */
  act(action: Action): Promise<void> {
    return this.#enqueue(async () => {
      const { end, head, script } = this.run;
      const at = Math.ceil(this.time);
      this.notice = undefined;
      if (at >= end) return this.#moveTo(at);
      if (script.filter((each) => each.at <= at).length >= actionsMax) {
        this.notice = `A run has at most ${actionsMax} actions. Rewind, or start over.`;
        return;
      }
      if (!(await this.#forkAt(at))) return;
      // The last chapter of a tour ends one millisecond before its run.
      if (head - at > 1) this.notice = `The run has forked at ${seconds(at)}. Its former future is gone.`;
      if (restartsAll(action) && corruptedIds(this.moment).length > 0)
        this.notice = 'This change restarts all nodes. That erases a corruption, unless a snapshot has stored it.';
      await this.run.act(action);
      await this.#moveTo(at);
    });
  }

  /** Drops all that would happen after a time, the tour included. Resolves to false if a new link has ended the replay. */
  async #forkAt(at: number): Promise<boolean> {
    const { head, script, seed } = this.run;
    if (at < head) {
      const kept = script.filter((each) => each.at <= at);
      const fork = new Run(seed, kept);
      await this.#compute(fork, at);
      if (fork.head < at) return false;
      this.run = fork;
    }
    if (this.tour !== undefined) this.speed = speedAtFirst;
    this.tour = undefined;
    return true;
  }

  async #openTour(fragment: string, autoplays: boolean): Promise<void> {
    const { at, name } = parseTourLink(fragment);
    const tour = tours.find((each) => each.name === name);
    if (tour === undefined) throw new LinkError(`there is no tour ${quoted(name)}`);
    const { chapters, run } = await record(tour);
    [this.run, this.tour] = [run, { ...tour, chapters }];
    this.showChapter(0);
    this.isPlaying = autoplays && at === undefined;
    if (at !== undefined) await this.#moveTo(at);
  }

  async #openRun(fragment: string, plays: boolean): Promise<void> {
    const { at, fingerprint, script, seed } = parsePermalink(fragment);
    const run = new Run(seed, script);
    await this.#compute(run, at);
    [this.run, this.tour, this.speed, this.isPlaying] = [run, undefined, speedAtFirst, plays];
    await this.#moveTo(at);
    if (fingerprint !== undefined && fingerprint !== this.moment.fingerprint)
      this.notice ??= 'This link was edited, or made with another version. Its actions lead to a different run here.';
  }

  async #compute(run: Run, to: number): Promise<void> {
    this.replay = { run, to };
    try {
      await run.advanceTo(to);
    } finally {
      this.replay = undefined;
    }
  }

  async #moveTo(time: number): Promise<void> {
    const { chapter, run } = this;
    const wanted = Math.max(this.span.from, Math.min(time, this.span.to));
    if (wanted > run.head) await run.advanceTo(wanted);
    this.time = Math.min(wanted, run.head);
    if (this.chapter !== chapter) this.speed = this.chapter?.speed ?? this.speed;
    if (this.time < run.end) return;
    this.isPlaying = false;
    this.notice = `The run ends at ${seconds(run.end)}, so that it stays quick to replay. Rewind, or start over.`;
  }

  /** Returns the times at which the messages around the shown time arrive. */
  #arrivals(): number[] {
    const flights = this.run.recording.flightsSent(this.time - 2 * stepMsMax, this.time + stepMsMax);
    return flights.filter(isTelling).map(({ endsAt }) => Math.ceil(endsAt));
  }

  async #stepForward(): Promise<void> {
    const { run, time } = this;
    const limit = Math.min(Math.ceil(time) + stepMsMax, this.span.to);
    const next = (): number => Math.min(limit, ...this.#arrivals().filter((at) => at > time));
    // No message is quicker than this, so the run does not pass the arrival. The next action then needs no replay.
    const [delayMin] = environmentChoices.delay;
    while (run.head < Math.min(next(), run.end)) await run.advanceTo(Math.min(next(), run.head + delayMin / 2));
    await this.#moveTo(next());
  }

  #stepBack(): Promise<void> {
    return this.#moveTo(
      Math.max(Math.floor(this.time) - stepMsMax, ...this.#arrivals().filter((at) => at < this.time)),
    );
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    this.#waiting += 1;
    this.#queue = this.#queue
      .then(work)
      .catch((error: unknown) => {
        this.isPlaying = false;
        this.notice = `The playground has failed: ${String(error)}. Please report this, with a link to the run.`;
      })
      .finally(() => {
        this.#waiting -= 1;
        this.onChange();
      });
    return this.#queue;
  }
}

export const seconds = (ms: number, digits = 2): string => `${(ms / 1_000).toFixed(digits)} s`;
