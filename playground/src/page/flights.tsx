import type { JSX } from 'preact';
import { isTelling } from '../engine/cargo.ts';
import type { Flight, FlightKind } from '../engine/view.ts';
import { type Box, between, degreesOf, type Place, type Point } from './geometry.ts';

const disc = (radius: number): string =>
  `M${-radius} 0a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`;
const square = 'M-6-9H6q3 0 3 3V6q0 3-3 3H-6q-3 0-3-3V-6q0-3 3-3';

/** Each kind has its own shape or sign, so that colour alone carries no meaning. */
const glyphs: Record<FlightKind, { readonly body: string; readonly sign?: string; readonly legend?: string }> = {
  proposal: { body: square, sign: 'M-4 0H4M0-4V4', legend: 'proposal' },
  yes: { body: disc(10), sign: 'm-4.5.5 3 3 6-7', legend: 'vote: yes' },
  no: { body: disc(10), sign: 'm-3.5-3.5 7 7m0-7-7 7', legend: 'no' },
  abstention: { body: disc(10), sign: 'M-4 0H4', legend: 'abstain' },
  commit: { body: square, sign: 'm-4.5.5 3 3 6-7', legend: 'commit' },
  bid: { body: 'M0-12 12 0 0 12-12 0z', sign: 'M0-4.5V1M0 4.5v.01', legend: 'bid to lead' },
  request: { body: 'M11 0-8 9-4 0-8-9z', legend: 'delegated' },
  question: { body: disc(8), sign: 'M-2.5-2a2.5 2.5 0 1 1 2.5 2.5V1M0 4v.01', legend: 'fetch, read' },
  snapshot: { body: 'M-11-8h22V8h-22z', sign: 'M-6-3H6M-6 3H6', legend: 'snapshot' },
  digest: { body: 'M-5-9H5l5 9-5 9H-5l-5-9z', sign: 'M-3.5-2h7M-3.5 2h7', legend: 'verify' },
  write: { body: disc(13) },
  heartbeat: { body: disc(4), legend: 'heartbeat' },
  support: { body: disc(3.5) },
  other: { body: disc(2) },
};

interface GlyphProps {
  readonly kind: FlightKind;
  readonly degrees?: number;
  readonly text?: string | undefined;
}

function Glyph({ kind, degrees = 0, text }: GlyphProps): JSX.Element {
  const { body, sign } = glyphs[kind];
  return (
    <g class={`glyph glyph-${kind}`}>
      <path class="body" d={body} transform={kind === 'request' ? `rotate(${degrees})` : undefined} />
      {sign !== undefined && <path class="sign" d={sign} />}
      {text !== undefined && <text>{text}</text>}
    </g>
  );
}

interface Marker extends Point {
  readonly flight: Flight;
  readonly share: number;
  readonly degrees: number;
}

/** Finds a free spot for a label below or above each marker. Equal labels appear once, and a label without room is left out. */
function labelsOf(markers: readonly Marker[], places: Iterable<Place>, covered: readonly Box[]): Map<string, Point> {
  const taken = [
    ...covered,
    ...[...places].map(({ radius, x, y }) => ({ x, y, width: radius, height: radius })),
    ...markers.map(({ x, y }) => ({ x, y, width: 11, height: 11 })),
  ];
  const labels = new Map<string, Point>();
  for (const { flight, x, y } of markers) {
    const text = flight.isLost ? `${flight.label}, lost` : flight.label;
    if (labels.has(text) || flight.kind === 'write') continue;
    const spots = [22, -22].map((offset) => ({ x, y: y + offset, width: 4.5 * text.length, height: 9 }));
    const free = spots.find((spot) =>
      taken.every(
        (box) =>
          Math.abs(box.x - spot.x) > box.width + spot.width || Math.abs(box.y - spot.y) > box.height + spot.height,
      ),
    );
    if (free === undefined) continue;
    taken.push(free);
    labels.set(text, free);
  }
  return labels;
}

interface FlightsProps {
  readonly flights: readonly Flight[];
  readonly places: ReadonlyMap<string, Place>;
  /** The parts of the stage on which badges and cards lie. */
  readonly covered: readonly Box[];
  readonly time: number;
  readonly hasLabels: boolean;
  /** If true, a message stands still on its link until it arrives. */
  readonly isStill: boolean;
}

export function Flights({ covered, flights, hasLabels, isStill, places, time }: FlightsProps): JSX.Element {
  const markers = flights.flatMap((flight): Marker[] => {
    const { at, endsAt, isLost, kind } = flight;
    const [from, to] = [places.get(flight.from), places.get(flight.to)];
    if (from === undefined || to === undefined) return [];
    const share = isStill ? 0.35 : Math.min(1, (time - at) / (endsAt - at));
    const point = between(from, to, isLost ? share * 0.45 : share, kind === 'write' ? 0 : 5);
    return [{ ...point, flight, share, degrees: degreesOf(from, to) }];
  });
  const telling = markers.filter(({ flight }) => isTelling(flight));
  const routine = markers.filter(({ flight }) => !isTelling(flight));
  return (
    <g class="flights">
      {[...routine, ...telling].map(({ degrees, flight: { id, isLost, kind, label }, share, x, y }) => (
        <g key={id} data-flight={kind} transform={`translate(${x} ${y})`} opacity={isLost ? 1 - 0.8 * share : 1}>
          <Glyph kind={kind} degrees={degrees} text={kind === 'write' ? label : undefined} />
        </g>
      ))}
      {hasLabels &&
        [...labelsOf(telling, places.values(), covered)].map(([text, { x, y }]) => (
          <text key={text} class="label" x={x} y={y}>
            {text}
          </text>
        ))}
    </g>
  );
}

export function FlightLegend(): JSX.Element {
  const kinds = (Object.keys(glyphs) as FlightKind[]).filter((kind) => glyphs[kind].legend !== undefined);
  return (
    <ul class="legend" aria-label="Messages">
      {kinds.map((kind) => (
        <li key={kind}>
          <svg viewBox="-13 -13 26 26" aria-hidden="true">
            <Glyph kind={kind} />
          </svg>
          {glyphs[kind].legend}
        </li>
      ))}
    </ul>
  );
}
