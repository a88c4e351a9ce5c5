import type { Message } from '@paxakos/core/contracts';
import {
  type Life,
  type Observation,
  Scheduler,
  SeededRandom,
  SimulatedNetwork,
  Transcript,
  WireTap,
} from '@paxakos/simulator/internal/browser';
import { type Cargo, cargoOf } from './cargo.ts';
import { entryViewOf } from './log-watch.ts';
import { Recording } from './recording.ts';
import { Referee } from './referee.ts';
import { initialSettings, type Settings } from './settings.ts';
import { type EntryView, linkName, type Note } from './view.ts';

export const clusterName = 'playground';

const weatherOf = ({ delay, loss }: Settings) => ({
  latencyMs: delay,
  jitterMs: delay / 5,
  loss: loss / 100,
  duplication: 0,
});

/** What the nodes of a run share: the virtual clock, the network, the checkers and the recording. */
export class World {
  readonly scheduler = new Scheduler();
  readonly recording = new Recording();
  readonly referee = new Referee();
  readonly transcript = new Transcript(() => this.scheduler.now, undefined);
  readonly random: SeededRandom;
  readonly network: SimulatedNetwork;
  /** The ids of the processes in which something has happened since the last recorded moment. */
  readonly touched = new Set<string>();
  cuts: readonly string[] = [];
  #settings = initialSettings;

  constructor(seed: number) {
    this.random = new SeededRandom(seed, 'playground');
    let messages: Message[] = [];
    const tap = new WireTap(clusterName, (_life, _to, message) => messages.push(message));
    this.network = new SimulatedNetwork({
      scheduler: this.scheduler,
      random: this.random.fork('network'),
      frameBytesMax: 65_536,
      weather: weatherOf(this.#settings),
      onSend: (life, to, frame) => {
        messages = [];
        tap.hear(life, to, frame);
        this.transcript.mix(frame.length);
      },
      onCarry: (life, to, takesMs) => this.noteFlight(life.node, to, cargoOf(messages), takesMs),
      onArrive: (life) => this.touched.add(life.node),
      onCongestion: () => {},
    });
  }

  get settings(): Settings {
    return this.#settings;
  }

  set settings(settings: Settings) {
    this.#settings = settings;
    this.network.weather = weatherOf(settings);
  }

  observe(observation: Observation): void {
    if ('life' in observation) this.touched.add(observation.life.node);
    this.transcript.see(observation);
    this.referee.see(observation);
  }

  /** Cuts or mends both directions of a link. */
  setCut(one: string, other: string, isCut: boolean): void {
    const name = linkName(one, other);
    if (one === other || this.cuts.includes(name) === isCut) return;
    const change = isCut ? 'cut' : 'mend';
    this.network[change](one, other);
    this.network[change](other, one);
    this.cuts = isCut ? [...this.cuts, name] : this.cuts.filter((each) => each !== name);
  }

  /** Returns the committed entry of a round, and records it. */
  committedIn(round: number): EntryView | undefined {
    const { entries } = this.recording;
    const entry = entries.has(round) ? undefined : this.referee.log.committed.get(round);
    if (entry !== undefined) entries.set(round, entryViewOf(entry));
    return entries.get(round);
  }

  /** Records a frame that leaves now. `takesMs` is `undefined` if it is lost. */
  noteFlight(from: string, to: string, cargo: Cargo, takesMs: number | undefined): void {
    if (from === to) return;
    const { flights } = this.recording;
    const at = this.scheduler.now;
    const endsAt = at + (takesMs ?? this.#settings.delay / 2);
    flights.push({ id: flights.length, from, to, ...cargo, at, endsAt, isLost: takesMs === undefined });
  }

  note(kind: Note['kind'], who: string, text: string): Note {
    const { notes } = this.recording;
    const note = { id: notes.length, at: this.scheduler.now, kind, who, text };
    notes.push(note);
    return note;
  }

  /** Makes a call in a process, and notes it with its result. In a paused process, the call waits. */
  call(life: Life, text: string, run: () => Promise<string>, kind: 'call' | 'load' = 'call'): void {
    const note = this.note(kind, life.node, text);
    const settle = (result: string, isError: boolean): void => {
      life.signal.removeEventListener('abort', ended);
      note.result ??= { at: this.scheduler.now, text: result, isError };
      this.touched.add(life.node);
    };
    const ended = (): void => settle('the process ended', true);
    life.signal.addEventListener('abort', ended);
    life.enter(() => {
      run().then(
        (result) => settle(result, false),
        (error: Error & { readonly code?: string }) =>
          settle(error.code === undefined ? error.message : `${error.code}: ${error.message}`, true),
      );
    });
  }
}
