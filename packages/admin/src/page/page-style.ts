/** The style sheet of the status page. */
export const pageStyle: string = `
:root {
  color-scheme: light dark;
  --page: #f5f6f8; --card: #fff; --line: #e2e5ea; --text: #191d24; --soft: #5b6472; --chip: #eef0f4;
  --good: #13753f; --good-back: #e3f5ea; --warn: #8a5600; --warn-back: #fdf1d8; --bad: #b3261e; --bad-back: #fde8e6;
  --lead: #3a48c4; --lead-back: #e9ebfd;
}
@media (prefers-color-scheme: dark) {
  :root {
    --page: #0f1217; --card: #181c23; --line: #2a303b; --text: #e7eaf0; --soft: #98a2b3; --chip: #252b35;
    --good: #5fd391; --good-back: #12301f; --warn: #f2bd5c; --warn-back: #372a10; --bad: #ff9188; --bad-back: #3d1917;
    --lead: #a9b3ff; --lead-back: #232850;
  }
}
* { box-sizing: border-box; }
[hidden] { display: none !important; }
body {
  margin: 0 auto; max-width: 1160px; padding: 20px 24px 72px; background: var(--page); color: var(--text);
  font: 14px/1.45 -apple-system, 'Segoe UI', Roboto, 'Noto Sans', 'Liberation Sans', 'DejaVu Sans', sans-serif;
  font-variant-numeric: tabular-nums; overflow-wrap: anywhere;
}
h1, h2, p { margin: 0; }
header { display: flex; flex-wrap: wrap; align-items: baseline; gap: 4px 12px; margin-bottom: 16px; }
h1 { font-size: 20px; letter-spacing: -0.02em; }
h1 .soft { font-weight: 400; }
#live { margin-left: auto; }
.soft, .none, .empty, th, dt { color: var(--soft); }
.good { --tone: var(--good); --back: var(--good-back); }
.warn { --tone: var(--warn); --back: var(--warn-back); }
.bad { --tone: var(--bad); --back: var(--bad-back); }
.lead { --tone: var(--lead); --back: var(--lead-back); }
.chip {
  display: inline-block; padding: 1px 9px; border-radius: 99px; font-size: 12px; font-weight: 600; white-space: nowrap;
  color: var(--tone, var(--soft)); background: var(--back, var(--chip));
}
main, #cards { display: grid; gap: 16px; grid-template-columns: minmax(0, 1fr); }
section, #login, dialog { background: var(--card); border: 1px solid var(--line); border-radius: 12px; }
#notice { margin-bottom: 16px; padding: 12px 18px; border-radius: 12px; color: var(--tone); background: var(--back); font-weight: 600; }
.old { opacity: 0.6; filter: grayscale(0.8); }
#summary { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: 16px 40px; padding: 20px 18px; }
#verdict { display: flex; align-items: center; gap: 16px; flex: 1 1 300px; }
#verdict::before {
  content: ''; flex: none; width: 14px; height: 14px; margin: 6px; border-radius: 50%;
  background: var(--tone); box-shadow: 0 0 0 6px var(--back);
}
#verdict h2 { font-size: 22px; line-height: 1.25; letter-spacing: -0.01em; }
dl { display: flex; flex-wrap: wrap; gap: 8px 36px; margin: 0; }
dd { margin: 0; font-size: 20px; font-weight: 600; }
dt, th { font-size: 12px; font-weight: 500; }
.title { display: flex; flex-wrap: wrap; align-items: center; gap: 8px; padding: 13px 18px 9px; }
.title form { display: flex; flex: 0 1 280px; margin-left: auto; }
.title h2 { font-size: 15px; }
.empty { padding: 0 18px 14px; }
table { width: 100%; border-collapse: collapse; table-layout: fixed; }
th:first-child { width: 24%; }
#members th:nth-child(2), #schedules th:nth-child(2) { width: 20%; }
#members th:nth-child(3) { width: 28%; }
#members th:nth-child(4) { width: 12%; }
#schedules th:nth-child(4), #schedules th:nth-child(5) { width: 22%; }
.strip { display: flex; align-items: flex-end; gap: 2px; height: 18px; margin-bottom: 3px; }
.run { flex: 0 1 8px; height: 9px; border-radius: 2px; background: var(--tone, var(--soft)); }
.run.good { opacity: 0.55; }
.size1 { height: 12px; }
.size2 { height: 15px; }
.size3 { height: 18px; }
#presence th:nth-child(2), #maps th:nth-child(2) { width: 20%; }
th, td { padding: 8px 9px; text-align: left; vertical-align: baseline; }
th { padding-block: 0 6px; white-space: nowrap; }
td, .problem { border-top: 1px solid var(--line); }
th:first-child, td:first-child { padding-left: 18px; }
th:last-child, td:last-child { padding-right: 18px; }
td:first-child { font-weight: 600; }
code, pre, textarea { font: 12.5px ui-monospace, 'SF Mono', Menlo, Consolas, 'Liberation Mono', 'DejaVu Sans Mono', monospace; }
.problem { display: grid; grid-template-columns: 140px minmax(0, 1fr); gap: 4px 12px; padding: 10px 18px; align-items: baseline; }
.problem .chip { justify-self: start; }
#login { display: flex; flex-wrap: wrap; align-items: center; gap: 10px; margin-bottom: 16px; padding: 12px 18px; }
#login label { flex: 1 1 260px; }
input, textarea, button { font: inherit; padding: 6px 12px; border: 1px solid var(--line); border-radius: 8px; color: inherit; background: var(--page); }
input { flex: 1 1 160px; min-width: 0; }
button { color: var(--lead); background: var(--lead-back); font-weight: 600; cursor: pointer; white-space: nowrap; }
button.bad { color: var(--bad); background: var(--bad-back); }
button.plain { color: var(--text); background: var(--card); }
button:hover { border-color: currentColor; }
button[aria-disabled='true'] { opacity: 0.5; border-color: var(--line); cursor: default; }
td button, header button, #toast button { padding: 2px 10px; font-size: 13px; }
a { color: var(--lead); text-underline-offset: 3px; }
:focus-visible { outline: 2px solid var(--lead); outline-offset: 2px; }
h2:focus-visible { outline: none; }
:is(a, button, input) { scroll-margin-block: 80px; }
.buttons { display: flex; flex-wrap: wrap; align-items: center; gap: 6px; }
#view:not(.runs) th:last-child, #schedules:has(.buttons) th:last-child { width: 190px; }
#schedules:has(.buttons) th:is(:nth-child(1), :nth-child(4)) { width: 22%; }
#schedules:has(.buttons) th:nth-child(5) { width: 15%; }
#schedules:has(.buttons) th:nth-child(2) { width: 12%; }
#schedules:has(.buttons) th:nth-child(3) { width: 10%; }
#jobs th:first-child { width: 18%; }
#jobs th:nth-child(5) { width: 28%; }
#jobs:has(.buttons) th:last-child { width: 110px; }
tr:has(button):is(:hover, :focus-within), tr.open, tr.detail { background: color-mix(in srgb, var(--page) 60%, var(--card)); }
.holder { display: flex; flex-wrap: wrap; align-items: baseline; gap: 4px 10px; padding-block: 2px; font-weight: 400; }
td form { display: flex; max-width: 280px; margin-bottom: 4px; }
#view .title h2 { font-size: 18px; }
#view .title .buttons { margin-left: auto; }
.bar { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: 8px 16px; padding: 4px 18px 12px; }
.bar form { display: flex; flex: 1 1 230px; gap: 6px; }
.bar form:only-child { max-width: 340px; }
.bar nav { flex-basis: 100%; }
.back { padding: 13px 18px 0; }
.pager { padding-top: 12px; border-top: 1px solid var(--line); }
.tab { padding: 6px 12px; border-radius: 8px; color: var(--soft); font-weight: 600; text-decoration: none; }
.tab:hover, .tab[aria-current] { color: var(--text); background: var(--chip); }
.tab[aria-current] { box-shadow: inset 0 -2px var(--lead); }
#view.jobs th:nth-child(2) { width: 20%; }
#view.jobs th:nth-child(3), #view.map th:nth-child(3) { width: 9%; }
#view.map th:nth-child(4), #view.runs th:nth-child(3) { width: 15%; }
#view.runs th:nth-child(2) { width: 20%; }
.date { font-size: 12px; font-weight: 400; }
.key, pre { white-space: pre-wrap; }
td button.key { padding: 0; border: 0; background: none; font-size: inherit; text-align: left; user-select: text; }
:is(td, #verdict) button.link { padding: 0; border: 0; background: none; font-weight: 400; text-align: left; text-decoration: underline; white-space: normal; }
button.key::before { content: '\\25b8\\a0' / ''; }
button.key[aria-expanded='true']::before { content: '\\25be\\a0' / ''; }
.brief { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; overflow: hidden; }
tr.detail td { padding-top: 0; border: 0; font-weight: 400; }
.detail dl { display: grid; grid-template-columns: 110px minmax(0, 1fr); gap: 8px 12px; align-items: baseline; padding-block: 4px 8px; }
.detail dd { font-size: inherit; font-weight: 400; }
pre { margin: 0; padding: 8px 12px; max-height: 340px; overflow: auto; border: 1px solid var(--line); border-radius: 8px; background: var(--card); }
.alert { padding: 8px 12px; border-radius: 8px; color: var(--tone); background: var(--back); }
#view > .alert { margin: 0 18px 12px; }
dialog { width: min(640px, 100vw - 24px); max-width: none; padding: 20px; color: inherit; overscroll-behavior: contain; }
dialog::backdrop { background: rgb(0 0 0 / 55%); }
dialog form, dialog .body { display: grid; gap: 12px; grid-template-columns: minmax(0, 1fr); }
dialog h2 { font-size: 17px; }
dialog pre { max-height: 160px; }
dialog .buttons { justify-content: flex-end; }
textarea { font: 13px/1.45 ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace; resize: vertical; }
#toast { position: fixed; inset: auto 12px 16px; display: flex; justify-content: center; pointer-events: none; }
#toast .alert {
  display: flex; align-items: center; gap: 12px; max-width: 720px; border: 1px solid; font-weight: 600; box-shadow: 0 4px 16px rgb(0 0 0 / 20%);
}
#toast button { pointer-events: auto; }
@media (max-width: 860px) {
  body { padding: 14px 12px 72px; }
  #where { order: 1; flex-basis: 100%; }
  #verdict h2 { font-size: 18px; }
  table, tbody { display: block; }
  thead, td:has(> .none) { display: none; }
  tr { display: grid; grid-template-columns: repeat(6, minmax(0, 1fr)); gap: 6px 12px; padding: 10px 18px; border-top: 1px solid var(--line); }
  td, td:first-child, td:last-child { grid-column: 1 / -1; padding: 0; border: 0; }
  td:not(:first-child)::before { content: attr(data-label); display: block; font-size: 12px; color: var(--soft); }
  #members td { grid-column: span 2; }
  #members td::before { content: none; }
  #members td:nth-child(2) { grid-column: span 4; text-align: right; }
  #processes td:not(:first-child) { grid-column: span 2; }
  #members td:nth-child(3) { grid-column: 1 / -1; }
  #members td:nth-child(n + 4)::before { content: attr(data-label); }
  #schedules td:not(:first-child) { grid-column: span 3; }
  #schedules td:is([data-label='Actions'], [data-label='Last run'], [data-label='Runs']):not(:first-child) { grid-column: 1 / -1; }
  #view td:nth-child(3), #view:not(.map) td:nth-child(2), #view.map td:nth-child(4) { grid-column: span 3; }
  #view.runs td:nth-child(2) { grid-column: span 4; }
  #view.runs td:nth-child(3) { grid-column: span 2; }
  td[data-label='Actions']:not(:first-child)::before { content: none; }
  td:empty { display: none; }
  td :is(.buttons, .holder) button { padding: 7px 14px; }
  tr.detail { padding-top: 0; border: 0; }
  .bar form:only-child, .title form { flex-grow: 1; max-width: none; }
  #toast .alert { flex-wrap: wrap; justify-content: flex-end; gap: 4px 12px; font-weight: 400; }
  #toast button { padding: 7px 14px; }
  tr.open td[data-label='Error']:has(.brief) { display: none; }
  .detail pre { text-indent: 6ch hanging each-line; }
  .tab { padding-inline: 8px; }
  input, textarea { font-size: 16px; }
  .problem, .detail dl { grid-template-columns: minmax(0, 1fr); }
  .detail dl { row-gap: 2px; }
  .detail dd { margin-bottom: 6px; }
}
`;
