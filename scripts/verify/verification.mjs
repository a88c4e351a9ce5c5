// Runs tasks, shows the progress, and remembers on which content each task has passed.
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runJobs } from '../test-jobs.mjs';
import { readContent } from './inputs.mjs';

/**
 * @typedef {{ passed: number, skips: string[], problems: string[] }} Outcome A task has passed if it has no problems.
 * @typedef {{ name: string, lane: string, inputs: import('./inputs.mjs').Inputs, run: (log: string) => Promise<Outcome> }} Task
 * @typedef {{ atOnce: number, tasks: Task[] }} Stage A stage begins when the one before it has ended.
 */

/** @type {(since: number) => string} */
const timeSince = (since) => new Date(performance.now() - since).toISOString().slice(11, 19);

export class Verification {
  #repository;
  #folder;
  #stages;
  #print;
  #hashOf;
  /** @type {Map<Task, Outcome>} */
  #outcomes = new Map();
  #began = performance.now();

  /**
   * @param {Stage[]} stages
   * @param {{ repository: string, print: (line: string) => void }} options
   */
  constructor(stages, { repository, print }) {
    this.#repository = repository;
    this.#folder = join(repository, '.tools/verify');
    this.#stages = stages;
    this.#print = print;
    this.#hashOf = readContent(repository);
    this.tasks = stages.flatMap(({ tasks }) => tasks);
    for (const task of this.tasks) {
      const record = this.#recordOf(task);
      if (existsSync(record)) this.#outcomes.set(task, JSON.parse(readFileSync(record, 'utf8')));
    }
    /** The tasks that have not passed on the present content. */
    this.open = this.tasks.filter((task) => !this.#outcomes.has(task));
  }

  #recordOf(task) {
    return join(this.#folder, 'passed', this.#hashOf(task));
  }

  /** Returns those of `tasks` whose inputs were edited since the start. Their results say nothing about either content. */
  #edited(tasks) {
    const hashNow = readContent(this.#repository);
    return tasks.filter((task) => hashNow(task) !== this.#hashOf(task));
  }

  /**
   * Runs the open tasks, also after a failure. Resolves to true if all tasks have passed.
   * @param {AbortSignal} signal
   */
  async run(signal) {
    mkdirSync(join(this.#folder, 'passed'), { recursive: true });
    this.#print(`${this.#outcomes.size} of ${this.tasks.length} tasks have already passed on this content`);
    for (const { atOnce, tasks } of this.#stages) {
      const open = tasks.filter((task) => this.open.includes(task));
      await runJobs(open, (task) => this.#runTask(task, signal), signal, atOnce);
    }
    for (const task of this.#edited(this.tasks)) this.#outcomes.delete(task);
    return this.#report();
  }

  async #runTask(task, signal) {
    const [began, log] = [performance.now(), join(this.#folder, 'logs', `${task.name.replace(/\W+/g, '-')}.log`)];
    const say = (text) =>
      this.#print(`[${this.#outcomes.size}/${this.tasks.length} ${timeSince(this.#began)}] ${text}`);
    say(`starts ${task.name}`);
    const outcome = await task.run(log).catch((error) => ({ passed: 0, skips: [], problems: [String(error)] }));
    if (signal.aborted) return;
    const isEdited = this.#edited([task]).length > 0;
    const hasFailed = outcome.problems.length > 0;
    if (!isEdited) this.#outcomes.set(task, outcome);
    // An edit may have nothing to do with the failure, so the failure shows in any case.
    if (hasFailed) say([`FAILED ${task.name}: see ${log}`, ...outcome.problems].join('\n'));
    if (isEdited) say(`stays open, because its files were edited: ${task.name}`);
    if (hasFailed || isEdited) return;
    const record = this.#recordOf(task);
    writeFileSync(`${record}.tmp`, JSON.stringify(outcome), { flush: true });
    renameSync(`${record}.tmp`, record);
    say(`${outcome.passed > 0 ? 'passed' : 'skipped'} ${task.name} in ${timeSince(began)}`);
  }

  #report() {
    const sum = { passed: 0, failed: 0, skipped: 0 };
    for (const [{ name }, { passed, problems, skips }] of this.#outcomes) {
      for (const title of skips) this.#print(`skipped: ${name} › ${title}`);
      if (problems.length > 0) this.#print(`FAILED: ${name}`);
      sum.passed += passed;
      sum.failed += problems.length;
      sum.skipped += skips.length;
    }
    const left = this.tasks.filter((task) => this.#outcomes.get(task)?.problems.length !== 0).length;
    const verdict =
      left === 0 ? 'no task is left' : `${left} of ${this.tasks.length} tasks are left: repeat the command to resume`;
    this.#print(`after ${timeSince(this.#began)}, ${verdict}`);
    this.#print(`${sum.passed} passed, ${sum.failed} failed, ${sum.skipped} skipped`);
    return left === 0;
  }
}
