/** The part of the page's script that lists, retries and cancels the jobs of a kind. */
export const jobsScript: string = String.raw`
const jobStates = ['failed', 'running', 'waiting'];
const jobLabels = ['Key', 'State', 'Attempts', 'Error', 'Actions'];
function jobsView(kind, state) {
  return { type: 'jobs', name: kind, state: jobStates.includes(state) ? state : 'failed', cursors: [], load: loadJobs, show: showJobs };
}
// The open job stays if it leaves the list, so that an operator can finish reading it, and sees what comes of a retry.
async function loadJobs({ cursors, name: kind, openKey, state }) {
  const [{ hasMore, jobs }, { kinds }] = await Promise.all([get('jobs/list', { kind, state, after: cursors.at(-1), limit: pageLength }), get('jobs')]);
  const open = openKey === undefined ? undefined : (jobs.find(({ key }) => key === openKey) ?? (await get('jobs/get', { kind, key: openKey })).job);
  const status = kinds.find((each) => each.kind === kind) ?? { kind, failed: 0, running: 0, waiting: 0 };
  return { hasMore, items: jobs, status, ...(open !== null ? { open } : { open: { ...view?.open, key: openKey, state: 'gone' } }) };
}
function kindButtons({ isPaused, kind }) {
  const done = isPaused ? ' is not paused any more.' : ' is paused. Running jobs finish, and no further one starts.';
  return pauseButton(isPaused, 'the kind ' + quoted(kind), 'jobs', { kind }, done);
}
// Each request continues after the last key, so a job that fails again at once is not retried twice.
async function changeAll(verb, kind, own) {
  let [count, refusedCount, after, reason] = [0, 0, ''];
  const total = () => counted(count, 'failed job') + (verb === 'retry' ? ' will run again' : count === 1 ? ' is cancelled' : ' are cancelled');
  while (after !== null && !own.isStopped && question === own) {
    const batch = await post('jobs/' + verb + '-all', { kind, after }).catch((error) => {
      throw count === 0 ? error : Object.assign(error, { message: total() + ', but then: ' + error.message });
    });
    [count, refusedCount, after, reason] = [count + batch.count, refusedCount + (batch.refusedCount ?? 0), batch.after, reason ?? batch.refusal];
    if (question === own) showQuestion({ progress: total() + '…' });
  }
  if (refusedCount > 0) throw refusal(total() + ', but ' + number(refusedCount) + ' cannot be retried', reason);
  return total() + (after === null ? '.' : '. You have stopped before the others.');
}
function allButtons({ failed, kind }) {
  const subject = 'failed jobs of ' + quoted(kind);
  const askAll = (verb, tone, effect) => () => ask({
    title: sentence(verb) + ' all ' + subject + '?',
    body: () => h('p', 'The kind has ' + counted(failed, 'failed job') + ' now, and more may fail meanwhile. ' + effect),
    verb: sentence(verb) + ' all',
    tone,
    canStop: true,
    work: (own) => changeAll(verb, kind, own),
  });
  return [
    button('Retry all', subject, askAll('retry', '', 'Each begins again with its first attempt.'), '', failed === 0),
    button('Cancel all', subject, askAll('cancel', 'bad', 'They are deleted with their data. This cannot be undone.'), 'bad', failed === 0),
  ];
}
function jobButtons({ key, kind, state }) {
  const subject = 'the job ' + quoted(key);
  async function change(verb, fields, done) {
    if ((await post('jobs/' + verb, { kind, key, ...fields })).isChanged) return sentence(subject) + done;
    throw refusal(subject + ' is no longer in the state ' + state + ', so nothing has changed', 'look at it again');
  }
  const cancel = () => ask({
    title: 'Cancel ' + subject + '?',
    body: () => h('p', 'This ' + state + ' job of ' + quoted(kind) + ' is deleted with its data' + (state === 'running' ? ', and its run is aborted' : '') + '. This cannot be undone.'),
    verb: 'Cancel the job',
    tone: 'bad',
    work: () => change('cancel', { state }, ' is cancelled.'),
  });
  return [state === 'failed' && actionButton('Retry', subject, () => change('retry', {}, ' will run again.')), state !== 'gone' && button('Cancel', subject, cancel, 'bad')];
}
function jobStateOf({ at, kind, last, running, state }) {
  if (state === 'gone') return chip(kind === undefined ? 'no such job' : 'done or cancelled');
  if (running) return [chip('running', 'lead'), soft(' on ' + running.node + ' for ' + span(Date.now() - Date.parse(running.startedAt)))];
  if (state === 'failed') return [chip('failed', 'bad'), last && soft(' ' + timeOf(new Date(Date.parse(last.startedAt) + last.durationMs).toISOString()))];
  return [chip(state), soft(at === null ? ' due now' : ' due ' + timeOf(at))];
}
const errorOf = ({ error, last }) => error ?? last?.error;
function jobDetail(job) {
  const { at, data, group, last } = job;
  const facts = [
    ['Group', group],
    ['Due', at],
    ['Last attempt', last && ['number ' + last.attempt, last.outcome + ' on ' + last.node, 'started ' + last.startedAt, last.durationMs !== null && number(last.durationMs) + ' ms'].filter(Boolean).join(' · ')],
    ['Error', errorOf(job) && block([errorOf(job), ...(last?.stack?.split('\n') ?? []).map((frame) => '    ' + frame)].join('\n'))],
    ['Data', data === undefined ? soft('none') : block(JSON.stringify(data, null, 2))],
  ];
  const list = h('dl', facts.map(([label, content]) => content && [keyed(label, h('dt', label)), keyed(label, h('dd', content))]));
  return keyed('detail ' + job.key, h('tr.detail', set(h('td', list), { colspan: jobLabels.length })));
}
function openJob(key, job) {
  Object.assign(view, { openKey: key, open: job });
  render();
  return refreshView();
}
function jobRows(job) {
  const isOpen = job.key === view.openKey;
  const toggle = keyed('name', set(button(job.key, '', () => (isOpen ? openJob() : openJob(job.key, job)), 'key'), { 'aria-expanded': isOpen }));
  const row = keyed('job ' + job.key, rowOf(jobLabels, [
    [toggle, job.group !== undefined && h('div.soft', 'group ' + job.group)],
    jobStateOf(job),
    job.attempt,
    errorOf(job) && h('span.brief', oneLine(errorOf(job))),
    h('div.buttons', jobButtons(job)),
  ]));
  row.classList.toggle('open', isOpen);
  return isOpen && job.kind !== undefined ? [row, jobDetail(job)] : [row];
}
async function findJob(key) {
  await openJob(key === '' ? undefined : key);
  byId('view').querySelector('[aria-expanded=true]')?.focus();
}
function showJobs({ items = [], name: kind, open, state, status }) {
  const tab = (each) => set(link({ kind, state: each }, sentence(each), status && ' ' + number(status[each])), { class: 'tab', 'aria-current': each === state ? 'page' : undefined });
  const jobs = open === undefined || items.some(({ key }) => key === open.key) ? items : [...items, open].sort((one, other) => (one.key < other.key ? -1 : 1));
  return {
    head: [
      h('div.title',
        h('h2', soft('Jobs of '), kind),
        status?.isOverdue && chip('overdue', 'bad'),
        status?.isPaused && chip('paused', 'warn'),
        status && h('div.buttons', kindButtons(status), state === 'failed' && allButtons(status)),
      ),
      h('div.bar', set(h('nav.buttons', jobStates.map(tab)), { 'aria-label': 'States' }), searchForm('Exact key of a job', findJob, h('button.plain', 'Find'))),
    ],
    labels: jobLabels,
    rows: jobs.flatMap(jobRows),
    empty: 'This kind has no ' + state + ' job.',
  };
}
`;
