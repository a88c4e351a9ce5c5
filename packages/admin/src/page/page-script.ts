// The script of the status page. It is a string, so that it survives any bundler. It builds elements and never parses HTML, so names stay text.

const helpers = String.raw`
const byId = (id) => document.getElementById(id);
const visible = (text) =>
  String(text).replace(/[\p{Cc}\p{Cf}]/gu, (character) => '\\u{' + character.codePointAt(0).toString(16) + '}');
const nodesOf = (children) =>
  children.flat(9).filter((child) => child || child === 0).map((child) => (child instanceof Node ? child : visible(child)));
function h(selector, ...children) {
  const [tag, ...classes] = selector.split('.');
  const element = document.createElement(tag);
  element.classList.add(...classes.filter(Boolean));
  element.append(...nodesOf(children));
  return element;
}
// An element that has not changed stays, so that a selection in it lasts.
function patch(old, next) {
  if (old.isEqualNode(next)) return;
  const pairs = [...next.childNodes].map((child, at) => [old.childNodes[at], child]);
  const isAlike = pairs.length > 0 && pairs.length === old.childNodes.length && old.cloneNode().isEqualNode(next.cloneNode());
  if (isAlike) for (const pair of pairs) patch(...pair);
  else old.replaceWith(next);
}
function fill(id, tone, ...children) {
  const next = byId(id).cloneNode();
  next.className = tone;
  next.append(...nodesOf(children));
  next.hidden = !next.hasChildNodes();
  patch(byId(id), next);
}
const chip = (text, tone = '') => h('span.chip.' + tone, text);
const soft = (...children) => h('span.soft', children);
const number = (value) => (value === null ? '–' : value.toLocaleString('en'));
const sentence = (text) => text.charAt(0).toUpperCase() + text.slice(1);
function span(ms) {
  const [unit, size] = [['d', 864e5], ['h', 36e5], ['min', 6e4]].find(([, each]) => ms >= 2 * each) ?? ['s', 1e3];
  return Math.max(0, Math.floor(ms / size)) + '\u00a0' + unit;
}
const timeOf = (iso) => (Date.parse(iso) > Date.now() ? 'in ' + span(Date.parse(iso) - Date.now() + 999) : span(Date.now() - Date.parse(iso)) + ' ago');
function interval(ms) {
  const [unit, size] = [['h', 36e5], ['min', 6e4], ['s', 1e3]].find(([, each]) => ms % each === 0) ?? ['ms', 1];
  return 'every ' + number(ms / size) + '\u00a0' + unit;
}
const valueOf = (value) => value !== undefined && [' ', h('code.soft', JSON.stringify(value))];
const some = (items, total, show) => [
  items.slice(0, 5).map((item) => h('div', show(item))),
  total > 5 && h('div.soft', 'and ' + number(total - 5) + ' more'),
  total === 0 && h('span.none', 'none'),
];
function table(labels, rows) {
  const cell = (content, at) => {
    const element = h('td', content);
    element.dataset.label = labels[at];
    return element;
  };
  return h('table', h('thead', h('tr', labels.map((label) => h('th', label)))), h('tbody', rows.map((row) => h('tr', row.map(cell)))));
}
`;

const views = String.raw`
function showSummary({ canLose, clusterId, hasMajority, leader, members, node, problems }, clusterName) {
  const voters = members.filter(({ role }) => role !== 'learner');
  const isWhole = members.every(({ isCaughtUp, isVoting, role }) => isCaughtUp && (isVoting || role === 'learner'));
  const margin = 'Can lose ' + canLose + ' more member' + (canLose === 1 ? '' : 's');
  const stuck = problems.find(({ code }) => ['jobsFailed', 'jobsPaused', 'jobsReplaced', 'workOverdue'].includes(code));
  const [tone, title, detail] =
    clusterId === null ? ['warn', 'Waiting for the cluster', 'Node ' + node + ' has not formed or joined a cluster yet.']
    : !hasMajority ? ['bad', 'No majority', 'Node ' + node + ' reaches no majority. It can commit nothing, and what it shows may be stale.']
    : isWhole && stuck ? ['warn', { jobsFailed: 'Jobs have failed', jobsPaused: 'Jobs are paused' }[stuck.code] ?? 'Work is stuck', 'All members run, but ' + stuck.message + '.' + (members.length > 1 ? ' ' + margin + '.' : '')]
    : isWhole && members.length === 1 ? ['good', 'Running on one machine', 'Its only member is up. Take backups, because no other machine has its data.']
    : [isWhole ? 'good' : 'warn', margin, isWhole ? 'All members run and have caught up.' : 'The cluster works, but not all members are ready.'];
  const verdict = h('div.' + tone, h('div', h('h2', title), h('p.soft', detail)));
  verdict.id = 'verdict';
  const figure = (label, value) => h('div', h('dt', label), h('dd', value));
  const own = members.find(({ id }) => id === node);
  fill('summary', '', verdict, h('dl',
    figure('Leader', leader ?? 'none'),
    figure('Voting', voters.filter(({ isVoting }) => isVoting).length + ' of ' + voters.length),
    figure('Round', number(own?.appliedRound ?? null)),
  ));
  fill('name', '', soft('Cluster '), clusterName);
  fill('where', 'soft', 'as seen by ' + node, clusterId && ' · id ' + clusterId.slice(0, 12));
  document.title = visible(title + ' · ' + node + ' · ' + clusterName);
}
function stateOf({ isCaughtUp, isReachable, isVoting, role, silentMs, status }) {
  if (!isReachable) return chip('unreachable for ' + span(silentMs), 'bad');
  if (['cutOff', 'disoriented', 'failed', 'outdated'].includes(status)) return chip(status.replace('cutOff', 'cut off'), 'bad');
  if (!isCaughtUp) return chip('catching up', 'warn');
  return role === 'learner' ? chip('learning') : isVoting ? chip('voting', 'good') : chip('not voting', 'warn');
}
function showMembers({ members }) {
  const rows = members.map((member) => [
    [member.id, ' ', member.role !== 'follower' && chip(member.role, member.role === 'leader' ? 'lead' : '')],
    stateOf(member),
    member.address === null ? soft('–') : h('code.soft', member.address),
    number(member.appliedRound),
    number(member.lagRounds),
    member.canStop ? 'yes' : 'no',
  ]);
  fill('members', '', h('div.title', h('h2', 'Members')), table(['Member', 'State', 'Address', 'Applied round', 'Lag', 'Can stop'], rows));
}
function showProcesses({ members }) {
  const tones = { host: 'lead', unfit: 'bad', failed: 'bad', resting: 'warn' };
  const rows = members.flatMap(({ id, processes = [] }) => processes.map(({ hostname, lacks, pid, release, role, version }) => [
    [pid ?? '?', hostname && soft(' on ' + hostname)],
    id,
    [chip(role, tones[role]), lacks && soft(' lacks ' + lacks)],
    release ?? '0.4 or older',
    version ?? soft('–'),
  ]));
  fill('processes', '', rows.length > 0 && [h('div.title', h('h2', 'Processes')), table(['Process', 'Member', 'Role', 'Release', 'Version'], rows)]);
}
const problemRow = (mark, message, remedy) =>
  h('div.problem', mark, h('div', h('p', message), remedy && h('p.soft', sentence(remedy) + '.')));
function showProblems({ cluster, recentProblems }) {
  const ofPeers = cluster.members.filter(({ id, isReachable }) => id !== cluster.node && isReachable).flatMap(({ id, problems }) =>
    problems.filter(({ code }) => !cluster.problems.some((own) => own.code === code)).map((problem) => ({ ...problem, message: id + ': ' + problem.message })),
  );
  const rows = [...cluster.problems, ...ofPeers].map(({ code, message, remedy }) =>
    problemRow(chip(code, ['failed', 'noMajority'].includes(code) ? 'bad' : 'warn'), message, remedy),
  );
  fill('problems', '', rows.length > 0 && [h('div.title', h('h2', 'Problems')), rows]);
  const recent = recentProblems.map(({ agoMs, code, level, message }) =>
    problemRow(chip(span(agoMs) + ' ago', level === 'error' ? 'bad' : code.endsWith('Ended') ? 'good' : 'warn'), ...message.split(/\. (?=[A-Z])(.*)/)),
  );
  fill('recent', '', h('div.title', h('h2', 'Recent problems of ' + cluster.node)), recent.length > 0 ? recent : h('p.empty', 'None since it started.'));
}
const claim = ({ ageMs, isRevoked, label, node, token, value }) => [
  label,
  soft(label !== node && ' · ' + node, token !== undefined && ' · token\u00a0' + token, ageMs !== undefined && ' · ' + span(ageMs)),
  isRevoked && [' ', chip('revoked', 'warn')],
  valueOf(value),
];
const lockRow = ({ holders, name, waiterCount, waiters }) => [name, some(holders, holders.length, claim), some(waiters, waiterCount, claim)];
const toneOfRun = { succeeded: 'good', failed: 'bad', interrupted: 'warn' };
function strip(runs) {
  const longest = Math.max(1, ...runs.map(({ durationMs }) => durationMs));
  const bar = ({ attempt, durationMs, error, node, outcome, scheduledAt }) => {
    const element = h('span.run.' + (toneOfRun[outcome] ?? '') + '.size' + Math.round((3 * (durationMs ?? longest)) / Math.max(longest, 100)));
    const facts = [scheduledAt, outcome + ' on ' + node, 'attempt ' + attempt, durationMs !== null && number(durationMs) + ' ms', error];
    element.title = visible(facts.filter(Boolean).join(' · '));
    return element;
  };
  const element = h('div.strip', runs.map(bar).reverse());
  element.setAttribute('role', 'img');
  element.setAttribute('aria-label', runs.filter(({ outcome }) => outcome === 'succeeded').length + ' of the last ' + runs.length + ' runs succeeded');
  return element;
}
// A job that fails now and then must not look healthy just because its last run has succeeded.
function lastRun(last, runs = []) {
  const failures = runs.filter(({ outcome }) => outcome !== 'succeeded');
  const isFlaky = last.outcome === 'succeeded' && failures.length > 0;
  const failure = [last, ...failures].find(({ error }) => error);
  return [
    chip(last.outcome, last.outcome !== 'succeeded' ? 'bad' : isFlaky ? '' : 'good'),
    soft(' ' + timeOf(last.startedAt)),
    isFlaky && h('div', chip(failures.length + ' of ' + runs.length + (failures.some(({ outcome }) => outcome === 'failed') ? ' failed' : ' interrupted'), 'warn')),
    failure && h('div.soft', failure !== last && timeOf(failure.startedAt) + ': ', failure.error),
  ];
}
const scheduleRow = ({ blockedTicks, counts, expression, isOverdue, isPaused, last, name, nextAt, running, timeZone }, at, { histories }) => [
  [name, isOverdue && [' ', chip('overdue', 'bad')], running.map(({ node, startedAt }) => h('div', chip('running', 'lead'), soft(' on ' + node + ' for ' + span(Date.now() - Date.parse(startedAt)))))],
  typeof expression === 'number' ? interval(expression) : [h('code', expression), soft(' ' + timeZone)],
  isPaused ? chip('paused', 'warn') : nextAt === null ? soft('never') : Math.abs(Date.parse(nextAt) - Date.now() + 500) <= 500 ? 'now' : [Date.parse(nextAt) < Date.now() && 'due ', timeOf(nextAt), blockedTicks > 0 && h('div.soft', number(blockedTicks) + ' blocked')],
  last === null ? soft('none') : lastRun(last, histories?.[at]),
  [histories?.[at].length > 0 && strip(histories[at]), soft(Object.entries(counts).filter(([, count]) => count > 0).map(([outcome, count]) => number(count) + '\u00a0' + outcome).join(', ') || 'none')],
];
const jobItem = ({ error, key, running }) =>
  h('div', key, soft(running ? ' on ' + running.node + ' for ' + span(Date.now() - Date.parse(running.startedAt)) : error && ': ' + error));
const jobsIn = (kind, state, tone) =>
  kind[state] === 0 ? h('span.none', 'none') : [chip(number(kind[state]), tone), kind.first.filter((job) => job.state === state).map(jobItem)];
const jobRow = (kind) => [
  [kind.kind, kind.isOverdue && [' ', chip('overdue', 'bad')], kind.isPaused && [' ', chip('paused', 'warn')]],
  kind.waiting === 0 ? h('span.none', 'none') : [number(kind.waiting), kind.nextAt && soft(' · due ' + timeOf(kind.nextAt))],
  jobsIn(kind, 'running', 'lead'),
  jobsIn(kind, 'failed', 'bad'),
];
const groupRow = ({ entries, name }) => [name, entries.length, some(entries, entries.length, ({ node, value }) => [node, valueOf(value)])];
const mapItem = ({ key, value, valueBytes }) => [key, valueOf(value) || soft(' ' + number(valueBytes) + '\u00a0bytes')];
const ownLimit = ({ bytes, bytesMax, keyCount, keysMax }) => {
  const share = Math.max(keyCount / keysMax, bytes / bytesMax);
  const text = keyCount / keysMax === share ? ' of ' + number(keysMax) : ' · ' + number(bytes) + ' of ' + number(bytesMax) + '\u00a0bytes';
  return [soft(text), share >= 0.8 && [' ', chip(share < 1 ? 'nearly full' : 'full', 'bad')]];
};
const mapRow = ({ first, keyCount, limits, name }, at, part, { takesToken }) => [name, [number(keyCount), limits && ownLimit(limits)], keyCount > 0 && first.length === 0 ? h('span.none', takesToken ? 'needs the token' : 'not shown') : some(first, keyCount, mapItem)];
const parts = {
  locks: ['locks', ['Lock', 'Holders', 'Waiters'], lockRow, 'No lock is held.'],
  elections: ['elections', ['Election', 'Elected', 'Candidates'], lockRow, 'No election has a candidate.'],
  schedules: ['schedules', ['Schedule', 'When', 'Next', 'Last run', 'Runs'], scheduleRow, 'No schedule exists.'],
  jobs: ['kinds', ['Kind', 'Waiting', 'Running', 'Failed'], jobRow, 'No job is planned.'],
  presence: ['groups', ['Group', 'Live', 'Processes'], groupRow, 'No group has a process.'],
  maps: ['maps', ['Map', 'Keys', 'Content'], mapRow, 'No map has a key.'],
};
const lastOf = {};
function showPart(name, overview) {
  if (!overview.parts.includes(name) && !(['jobs', 'maps'].includes(name) && name in overview)) return fill(name, '');
  const [key, labels, rowOf, empty] = parts[name];
  const part = (lastOf[name] = overview[name] ?? (lastOf[name] && { ...lastOf[name], isStale: true }));
  const items = part?.[key] ?? [];
  const title = h('div.title', h('h2', sentence(name)), items.length > 0 && chip((part.hasMore ? 'the first ' : '') + items.length), part?.isStale && chip('may be stale', 'warn'));
  fill(name, '', title, items.length > 0 ? table(labels, items.map((item, at) => rowOf(item, at, part, overview))) : h('p.empty', part ? empty : 'The node cannot read this now.'));
}
`;

const polling = String.raw`
const base = location.pathname.replace(/\/?$/, '/');
const storageKey = 'paxakos token ' + base;
let answeredAt;
let timer;
let turn = 0;
function showFailure(tone, live, text) {
  fill('live', 'chip ' + tone, live);
  fill('notice', tone, text, answeredAt && ' What you see is ' + span(Date.now() - answeredAt) + ' old.');
  byId('main').className = 'old';
  document.title = sentence(live) + ' · paxakos';
}
function show(status, answer) {
  if (status === 401) {
    sessionStorage.removeItem(storageKey);
    byId('login').hidden = false;
    return showFailure('warn', 'locked', 'Enter the admin token of this node.');
  }
  if (status !== 200) return showFailure('warn', 'waiting', sentence(answer.message) + '. ' + sentence(answer.remedy) + '.');
  answeredAt = Date.now();
  fill('live', 'chip good', 'live');
  fill('notice', '');
  byId('main').className = '';
  byId('login').hidden = answer.showsValues || !answer.takesToken;
  showSummary(answer.cluster, answer.clusterName ?? 'paxakos');
  showMembers(answer.cluster);
  showProcesses(answer.cluster);
  showProblems(answer);
  for (const name of Object.keys(parts)) showPart(name, answer);
}
async function refresh() {
  clearTimeout(timer);
  const own = ++turn;
  const token = sessionStorage.getItem(storageKey);
  const headers = token === null ? {} : { authorization: 'Bearer ' + token };
  const result = await fetch(location.origin + base + 'api/overview', { headers, signal: AbortSignal.timeout(4000) })
    .then(async (response) => [response.status, await response.json()])
    .catch(() => undefined);
  if (own !== turn) return;
  timer = setTimeout(refresh, document.hidden ? 5000 : 1000);
  if (result === undefined) showFailure('bad', 'no answer', 'This node does not answer. The others may still work, so open the page of another member.');
  else show(...result);
  if (result?.[0] === 401 && token !== null) fill('wrong', 'chip bad', 'wrong token');
}
function useToken(token) {
  const isHeader = /^[ -~]+$/.test(token);
  if (isHeader) sessionStorage.setItem(storageKey, token);
  fill('wrong', 'chip bad', !isHeader && 'wrong token');
}
byId('login').addEventListener('submit', (event) => {
  event.preventDefault();
  useToken(byId('token').value.trim());
  byId('token').value = '';
  refresh();
});
document.addEventListener('visibilitychange', refresh);
refresh();
`;

/** The script of the status page. */
export const pageScript: string = helpers + views + polling;
