import type { Action, ActionKind, ArgumentsOf } from './action.ts';
import { electionName } from './counter.ts';
import { bytesOf } from './disk.ts';
import { Database, startWorker } from './lock-worker.ts';
import { Machine, type Process } from './machine.ts';
import { JobRuns, tickMs } from './schedule-worker.ts';
import { type DecorationName, founders, type NodeId, nodeIds, type SettingName, switched } from './settings.ts';
import { leaderOf, type Moment, type NodeView } from './view.ts';
import { Workload } from './workload.ts';
import { World } from './world.ts';

/** A corruption adds this to a counter. It never subtracts, because a second corruption would then undo the first one. */
const corruption = 512;

/** The machines of a run, and the effect of each action on them. An action that does not fit the moment has no effect. */
export class Cluster {
  readonly world: World;
  readonly #machines = new Map<NodeId, Machine>();
  readonly #views = new Map<NodeId, NodeView>();
  readonly #workload: Workload;
  readonly #database: Database;
  readonly #jobRuns: JobRuns;
  #snapshot: (NonNullable<Moment['snapshot']> & { readonly bytes: Uint8Array }) | undefined;

  constructor(seed: number) {
    this.world = new World(seed);
    this.#workload = new Workload(this.world, () => this.#processes);
    this.#database = new Database(this.world);
    this.#jobRuns = new JobRuns(this.world);
    const machines = founders.map((id) => this.#machine(id));
    // The actions at time 0 come first, so they can choose the decorations.
    for (const machine of machines) this.world.scheduler.at(1, () => machine.start());
    this.#touchAll();
    this.record();
  }

  perform([kind, ...values]: Action): void {
    (this.#effects[kind] as (...all: typeof values) => void)(...values);
    this.#touchAll();
  }

  /** Records the present moment, if anything has happened since the last one. */
  record(): void {
    const { cuts, recording, referee, scheduler, settings, touched, transcript } = this.world;
    if (touched.size === 0) return;
    for (const [id, machine] of this.#machines) if (touched.has(id)) this.#views.set(id, machine.view);
    touched.clear();
    recording.moments.push({
      at: scheduler.now,
      nodes: nodeIds.flatMap((id) => this.#views.get(id) ?? []),
      members: referee.log.model?.members.map(({ id }) => id) ?? founders,
      settings,
      cuts,
      database: this.#database.view,
      jobRuns: this.#jobRuns.view,
      snapshot: this.#snapshot,
      violation: referee.violation,
      fingerprint: transcript.fingerprint,
    });
  }

  readonly #effects: { readonly [Kind in ActionKind]: (...values: ArgumentsOf<Kind>) => void } = {
    append: (id) => this.#on(id, (process) => this.#workload.append(process)),
    appendAhead: (id) =>
      this.#on(id, (process) => this.#workload.append(process, { round: { from: process.node.committed + 4 } })),
    appendInvalid: (id) => this.#on(id, (process) => this.#workload.append(process, {}, -99)),
    appendAsClient: () => {
      if (this.world.settings.decorations.includes('clients')) this.#workload.appendAsClient();
    },
    setKey: (id) =>
      this.#call(id, `maps.config.set('owner', '${id}')`, async ({ node }) => {
        const { version } = await needed(node.maps, 'maps').config.set('owner', id);
        return `version ${version}`;
      }),
    joinGroup: (id) =>
      this.#call(id, "presence.join('api')", async ({ node }) => {
        const presence = needed(node.presence, 'presence');
        await presence.join('api', { node: id });
        return `${(await presence.list('api')).length} in the group`;
      }),
    schedule: (id) =>
      this.#call(id, `schedules.run('report', ${tickMs})`, async (process) =>
        this.#jobRuns.offer(process, needed(process.node.schedules, 'schedules')),
      ),
    read: (id, consistency) =>
      this.#call(id, `read('${consistency}')`, ({ node }) =>
        node.read(({ own }, round) => `${own.total}, as of round ${round}`, { consistency }),
      ),
    lock: (id) =>
      this.#on(id, (process) => {
        const { locks } = process.node;
        if (locks !== undefined && process.lock === undefined) startWorker(this.world, this.#database, process, locks);
      }),
    unlock: (id) => this.#on(id, ({ lock }) => lock?.release()),
    kill: (id) => this.#at(id, 'killed', (machine) => machine.kill()),
    stop: (id) => this.#machines.get(id)?.stop(),
    pause: (id) => this.#at(id, 'paused', (machine) => machine.setPaused(true)),
    resume: (id) => this.#at(id, 'resumed', (machine) => machine.setPaused(false)),
    restart: (id) => this.#machines.get(id)?.stop(() => this.#at(id, 'started', (machine) => machine.start())),
    wipe: (id) => this.#at(id, 'killed, and its disk wiped', (machine) => machine.wipe()),
    add: (id) => this.#add(id),
    remove: (id) => this.#remove(id),
    transfer: (id) =>
      this.#call(this.#operator(), `leadership.transfer('${id}')`, async ({ node }) => {
        return `${await needed(node.leadership, 'leadership').transfer(id)} leads`;
      }),
    takeSnapshot: (id) =>
      this.#call(id, 'takeSnapshot()', async ({ node }) => {
        const snapshot = await node.takeSnapshot({ consistency: 'stale' });
        this.#snapshot = { from: id, round: snapshot.round, bytes: await bytesOf(snapshot) };
        return `round ${snapshot.round}, ${this.#snapshot.bytes.length} bytes`;
      }),
    installSnapshot: (id) =>
      this.#call(id, 'installSnapshot()', async ({ node }) => {
        if (this.#snapshot === undefined) throw new Error('take a snapshot first');
        await node.installSnapshot(this.#snapshot.bytes);
        return 'installed';
      }),
    corrupt: (id) => this.#on(id, (process) => this.#corrupt(process)),
    verify: (id) =>
      this.#call(id, 'verify.confirms()', async ({ node }) => String(await needed(node.verify, 'verify').confirms())),
    cut: (one, other) => this.#cutBetween([one], [other], `link ${one}–${other} cut`),
    mend: (one, other) => {
      this.world.setCut(one, other, false);
      this.world.note('action', '', `link ${one}–${other} mended`);
    },
    isolate: (id) => this.#cutBetween([id], nodeIds, `${id} cut off`),
    split: () => this.#split(),
    heal: () => {
      for (const one of nodeIds) for (const other of nodeIds) this.world.setCut(one, other, false);
      this.world.note('action', '', 'all links mended');
    },
    on: (name) => this.#switch(name, true),
    off: (name) => this.#switch(name, false),
    load: (value) => {
      this.#set('load', value);
      this.#workload.followLoad();
    },
    delay: (value) => this.#set('delay', value),
    loss: (value) => this.#set('loss', value),
    chunkBytes: (value) => this.#configure('chunkBytes', value),
    chunksInFlightMax: (value) => this.#configure('chunksInFlightMax', value),
    stalledMs: (value) => this.#configure('stalledMs', value),
    everyRounds: (value) => this.#configure('everyRounds', value),
    intervalMs: (value) => this.#configure('intervalMs', value),
  };

  get #processes(): Process[] {
    return [...this.#machines.values()].flatMap(({ process }) => process ?? []);
  }

  #touchAll(): void {
    for (const id of nodeIds) this.world.touched.add(id);
  }

  #machine(id: NodeId): Machine {
    return this.#machines.getOrInsertComputed(
      id,
      () => new Machine(this.world, id, (process) => this.#started(process)),
    );
  }

  #started({ id, life, node }: Process): void {
    const note = (kind: 'event' | 'warning', text: string): void => {
      if (life.isAlive) this.world.note(kind, id, text);
    };
    node.elections
      ?.run(electionName, ({ signal, token }) => {
        note('event', `runs the job '${electionName}', with token ${token}`);
        return new Promise((resolve) => signal.addEventListener('abort', resolve));
      })
      .catch((error: Error) => note('warning', `left the election: ${error.message}`));
  }

  #at(id: NodeId, what: string, change: (machine: Machine) => void): void {
    const machine = this.#machines.get(id);
    if (machine === undefined) return;
    this.world.note('action', id, what);
    change(machine);
  }

  #on(id: NodeId | undefined, use: (process: Process) => void): void {
    const process = id && this.#machines.get(id)?.process;
    if (process !== undefined) use(process);
  }

  #call(id: NodeId | undefined, text: string, run: (process: Process) => Promise<string>): void {
    this.#on(id, (process) => this.world.call(process.life, text, () => run(process)));
  }

  /** Returns the node on which an operator would call: the leader, or else any member that runs. */
  #operator(except?: NodeId): NodeId | undefined {
    const moment = this.world.recording.momentAt(this.world.scheduler.now);
    const nodes = moment.nodes.filter(
      ({ id, process }) => id !== except && process === 'up' && moment.members.includes(id),
    );
    return (leaderOf({ ...moment, nodes }) ?? nodes[0])?.id;
  }

  #add(id: NodeId): void {
    const operator = this.#operator(id);
    this.#machine(id).start();
    this.#call(operator, `members.add({ id: '${id}' })`, async ({ node }) => {
      await node.members.add({ id });
      return 'added';
    });
  }

  #remove(id: NodeId): void {
    this.#call(this.#operator(id), `members.remove('${id}')`, async ({ life, node }) => {
      await node.members.remove(id);
      life.after(0, () => this.#machines.get(id)?.stop());
      return 'removed';
    });
  }

  /** Changes the state in the node's memory, behind the back of the log. */
  #corrupt({ id, node }: Process): void {
    this.world.referee.excuseStates();
    const change = node.read(
      ({ own }) => {
        own.total += corruption;
        this.world.note('action', id, `has a wrong counter: ${corruption} more, in its memory only`);
      },
      { consistency: 'stale' },
    );
    // A node without a state has nothing to corrupt.
    change.catch(() => {});
  }

  #cutBetween(some: readonly NodeId[], others: readonly NodeId[], text: string): void {
    for (const one of some) for (const other of others) this.world.setCut(one, other, true);
    this.world.note('action', '', text);
  }

  /** Cuts off the largest minority, from the end of the alphabet. */
  #split(): void {
    const { members } = this.world.recording.momentAt(this.world.scheduler.now);
    const all = nodeIds.filter((id) => members.includes(id));
    const minority = all.slice(Math.floor(all.length / 2) + 1);
    const rest = nodeIds.filter((id) => !minority.includes(id));
    if (minority.length > 0) this.#cutBetween(minority, rest, `${minority.join(' and ')} cut off`);
  }

  #set(name: SettingName, value: number): void {
    this.world.settings = { ...this.world.settings, [name]: value };
  }

  #configure(name: SettingName, value: number): void {
    this.#set(name, value);
    this.#restartAll(`${name}: ${value}`);
  }

  #switch(name: DecorationName, isOn: boolean): void {
    this.world.settings = switched(this.world.settings, name, isOn);
    this.#restartAll(`${name} ${isOn ? 'on' : 'off'}`);
  }

  /** A node gets its decorations when it starts, and some of them must be the same on all nodes. */
  #restartAll(reason: string): void {
    const running = [...this.#machines.values()].filter(({ isAlive }) => isAlive);
    if (running.length > 0) this.world.note('action', '', `all nodes restarted with ${reason}`);
    for (const machine of running) machine.kill();
    for (const machine of running) machine.start();
  }
}

function needed<Api>(api: Api | undefined, name: DecorationName): Api {
  if (api === undefined) throw new Error(`switch the decoration ${name} on first`);
  return api;
}
