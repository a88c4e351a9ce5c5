import * as Plot from '@observablehq/plot';
import { parseHTML } from 'linkedom';
import { figure, type Report, rateOf, timeOf } from '../compare/report.ts';

/** A phone shows a plot of this width at almost its full size. So each label stands above its bar, and a title has two lines. */
const width = 360;
const [margin, titleHeight, rowHeight] = [12, 52, 34];
const ownColour = '#2f81f7';
const otherColour = '#8b949e';

/** A plot brings its own background, so that it is readable even if the page has another theme than the system. */
const style =
  'svg { color: #1f2328; font: 14px system-ui, sans-serif } .back { fill: #fff } ' +
  '@media (prefers-color-scheme: dark) { svg { color: #e6edf3 } .back { fill: #0d1117 } }';

const timeSubtitle = 'median time (shorter is better)';

/** A group of bars with a common scale. `bars` has the label of each case. */
interface Panel {
  readonly title: string;
  readonly subtitle: string;
  readonly isTime?: boolean;
  readonly bars: Readonly<Record<string, string>>;
}

const appendPanels: readonly Panel[] = [1_024, 64, 1].map((inFlight) => ({
  title: inFlight === 1 ? 'One append at a time' : 'Appends per second',
  subtitle: inFlight === 1 ? timeSubtitle : `${inFlight.toLocaleString('en')} in flight`,
  isTime: inFlight === 1,
  bars: {
    [`floor-${inFlight}`]: 'the floor',
    [`append-${inFlight}`]: 'paxakos, createNode',
    ...(inFlight === 1_024 && { 'json-leader': 'paxakos, JSON, leader', 'json-follower': 'paxakos, JSON, follower' }),
    [`jetstream-${inFlight}`]: 'JetStream (no sync)',
    [`redis-${inFlight}`]: 'Redis with WAIT',
  },
}));

const [leader, client, redlock] = ['paxakos, leader', 'paxakos, client', 'Redlock (no disk)'];
const coordinationPanels: readonly Panel[] = [
  {
    title: 'Locks taken and released per second',
    subtitle: '64 in flight',
    bars: { locks: leader, 'client-locks': client, 'etcd-locks': 'etcd', 'redlock-locks': redlock },
  },
  {
    title: 'One lock at a time',
    subtitle: timeSubtitle,
    isTime: true,
    bars: { 'client-lock': client, 'etcd-lock': 'etcd', 'redlock-lock': redlock },
  },
  {
    title: 'Ten locks a second, in new processes',
    subtitle: timeSubtitle,
    isTime: true,
    bars: { 'cold-lock': client, 'etcd-cold-lock': 'etcd', 'redlock-cold-lock': redlock },
  },
  {
    title: 'Sets per second',
    subtitle: '64 in flight',
    bars: {
      set: leader,
      'client-set': client,
      'etcd-set': 'etcd',
      'kv-set': 'NATS KV (no sync)',
      'redis-set': 'Redis with WAIT',
    },
  },
  {
    title: 'Gets per second',
    subtitle: '64 in flight',
    bars: {
      'client-get': client,
      'etcd-get': 'etcd',
      'kv-get': 'NATS KV (may be stale)',
      'redis-get': 'Redis (may be stale)',
    },
  },
];

/** Returns the SVG text of each plot, by the name of its file. */
export function plotsOf(report: Report): Readonly<Record<string, string>> {
  return {
    'appends.svg': stack(
      'Appends',
      appendPanels.map((panel) => barsOf(panel, report)),
    ),
    'locks-and-maps.svg': stack(
      'Locks and maps',
      coordinationPanels.map((panel) => barsOf(panel, report)),
    ),
  };
}

type Drawing = Plot.PlotOptions & { readonly height: number };

function titleOf(title: string, subtitle: string): Plot.Markish {
  const corner = { frameAnchor: 'top-left' } as const;
  return [
    Plot.text([title], { ...corner, dy: margin - titleHeight, fontWeight: 'bold' }),
    Plot.text([subtitle], { ...corner, dy: margin + 18 - titleHeight }),
  ];
}

function barsOf({ title, subtitle, isTime, bars }: Panel, { samples }: Report): Drawing {
  const rows = Object.entries(bars).flatMap(([name, label]) => {
    const all = samples[name];
    return all === undefined ? [] : [{ label, value: isTime ? timeOf(all) : rateOf(all) }];
  });
  type Row = (typeof rows)[number];
  const fill = ({ label }: Row): string => (label.startsWith('paxakos') ? ownColour : otherColour);
  const text = ({ value }: Row): string => `${figure(value)}${isTime ? ' ms' : ''}`;
  const aboveBar = { y: 'label', dy: -6 };
  return {
    height: titleHeight + rows.length * rowHeight + margin,
    margin,
    marginTop: titleHeight,
    x: { axis: null },
    y: { axis: null, domain: rows.map(({ label }) => label), padding: 0 },
    marks: [
      titleOf(title, subtitle),
      Plot.barX(rows, { x: 'value', y: 'label', fill, insetTop: 21, insetBottom: 4 }),
      Plot.text(rows, { ...aboveBar, text: 'label', frameAnchor: 'left' }),
      Plot.text(rows, { ...aboveBar, text, frameAnchor: 'right' }),
    ],
  };
}

/** Draws plots one below the other. */
function stack(title: string, drawings: readonly Drawing[]): string {
  const { document } = parseHTML('<html></html>');
  let height = 0;
  const groups = drawings.map((drawing) => {
    const svg = Plot.plot({ ...drawing, width, document });
    svg.querySelector('style')?.remove();
    const group = `<g transform="translate(0,${height})">${svg.innerHTML}</g>`;
    height += drawing.height;
    return group;
  });
  const size = `width="${width}" height="${height}"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" ${size} viewBox="0 0 ${width} ${height}" fill="currentColor" text-anchor="middle">`,
    `<title>${title}</title>`,
    `<style>${style}</style>`,
    `<rect class="back" ${size} rx="6"/>`,
    ...groups,
    '</svg>\n',
  ].join('\n');
}
