import type { JSX } from 'preact';
import type { Action } from '../engine/action.ts';
import { masterLeaseMs } from '../engine/decorations.ts';
import type { Player } from '../engine/player.ts';
import type { NodeId } from '../engine/settings.ts';
import { corruptedIds, type DatabaseView, type JobRun, linkName, type Moment, type NodeView } from '../engine/view.ts';
import { FlightLegend, Flights } from './flights.tsx';
import {
  badgesBox,
  between,
  cardsBox,
  centre,
  degreesOf,
  hasBadgesAbove,
  type Place,
  placesOf,
  stageSize,
  styleAt,
} from './geometry.ts';
import { Icon } from './icon.tsx';
import { badgesOf, statusOf } from './node-badges.ts';

type Places = ReadonlyMap<string, Place>;

interface StageProps {
  readonly player: Player;
  readonly selected: NodeId;
  readonly select: (id: NodeId) => void;
  readonly isStill: boolean;
}

/** The nodes, their links, and the messages on them. */
export function Stage({ isStill, player, select, selected }: StageProps): JSX.Element {
  const { isPlaying, moment, run, time } = player;
  const { database, jobRuns, members, nodes, settings } = moment;
  const places = placesOf(nodes);
  const placeOf = (id: string): Place => places.get(id) as Place;
  const covered = [
    ...nodes.map((node) => badgesBox(placeOf(node.id), badgesOf(node, members.includes(node.id), time).length)),
    cardsBox((database === undefined ? 0 : 3) + (jobRuns.length === 0 ? 0 : jobRuns.length + 1)),
  ];
  return (
    <section class="panel stage" aria-label="Cluster">
      <header>
        <h2>Cluster</h2>
        <Verdict moment={moment} />
      </header>
      <div class="arena">
        <div class="board">
          <svg viewBox={`0 0 ${stageSize.width} ${stageSize.height}`} aria-hidden="true">
            <Links moment={moment} places={places} act={(action) => void player.act(action)} />
            {nodes.map((node) => (
              <NodeMarks key={node.id} node={node} places={places} time={time} />
            ))}
            <Flights
              flights={run.recording.flightsAt(time)}
              hasLabels={!isPlaying}
              {...{ covered, isStill, places, time }}
            />
          </svg>
          {nodes.map((node) => (
            <NodeDisc
              key={node.id}
              place={placeOf(node.id)}
              isMember={members.includes(node.id)}
              isSelected={node.id === selected}
              {...{ node, select, time }}
            />
          ))}
          <div class="middle" style={styleAt(centre)}>
            {database !== undefined && <DatabaseCard {...{ database, time }} />}
            {jobRuns.length > 0 && <ReportsCard runs={jobRuns} />}
          </div>
          {settings.decorations.includes('clients') && (
            <div class="outsider" style={styleAt(placeOf('client'))}>
              client
            </div>
          )}
        </div>
      </div>
      <FlightLegend />
    </section>
  );
}

function Verdict({ moment }: { readonly moment: Moment }): JSX.Element {
  const { violation } = moment;
  const corrupted = corruptedIds(moment);
  if (violation !== undefined)
    return (
      <p class="verdict tone-bad" role="alert" title={violation}>
        <Icon name="warning" /> Please report this link. {violation}
      </p>
    );
  if (corrupted.length > 0)
    return (
      <p
        class="verdict tone-bad"
        title="Paxos keeps the logs equal, but cannot protect memory. That is the job of verify."
      >
        <Icon name="warning" /> Wrong reads: {corrupted.join(', ')} corrupted
      </p>
    );
  return (
    <p class="verdict" title="The checkers of the simulator watch every message and every write of this run.">
      <Icon name="yes" /> Safety checks hold
    </p>
  );
}

interface LinksProps {
  readonly moment: Moment;
  readonly places: Places;
  readonly act: (action: Action) => void;
}

/** A click on a link is a shortcut. The panel "Network" has a button for each link. */
function Links({ act, moment: { cuts, nodes }, places }: LinksProps): JSX.Element {
  const pairs = nodes.flatMap(({ id }, at) => nodes.slice(at + 1).map((other) => [id, other.id] as const));
  const draw = ([one, other]: readonly [NodeId, NodeId]): JSX.Element => {
    const [from, to] = [places.get(one) as Place, places.get(other) as Place];
    const name = linkName(one, other);
    const isCut = cuts.includes(name);
    const line = `M${from.x} ${from.y}L${to.x} ${to.y}`;
    const { x, y } = between(from, to, 0.5);
    return (
      // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard has the buttons of the panel
      <g
        key={name}
        class={isCut ? 'link cut' : 'link'}
        onClick={() => act(isCut ? ['mend', one, other] : ['cut', one, other])}
      >
        <title>{`${isCut ? 'Mend' : 'Cut'} the link from ${one} to ${other}`}</title>
        <path class="target" d={line} />
        <path class="wire" d={line} />
        {isCut && <path class="cross" d={`M${x - 5} ${y - 5}l10 10m0-10-10 10`} />}
      </g>
    );
  };
  return <g>{pairs.map(draw)}</g>;
}

function Arrow({ from, to, kind }: { readonly from: Place; readonly to: Place; readonly kind: string }): JSX.Element {
  const [start, end] = [between(from, to, 0), between(from, to, 1)];
  return (
    <g class={`arrow ${kind}`}>
      <path d={`M${start.x} ${start.y}L${end.x} ${end.y}`} />
      <path class="head" d="m-8-5 8 5-8 5" transform={`translate(${end.x} ${end.y}) rotate(${degreesOf(from, to)})`} />
    </g>
  );
}

interface NodeMarksProps {
  readonly node: NodeView;
  readonly places: Places;
  readonly time: number;
}

/** The work of the decorations: an arrow for a delegation or a snapshot, and a ring for a lease or the progress of a snapshot. */
function NodeMarks({ node, places, time }: NodeMarksProps): JSX.Element {
  const { catchUp, delegatee, id, leaseUntil = 0 } = node;
  const place = places.get(id) as Place;
  const transfer = catchUp === 'searching' ? undefined : catchUp;
  const [leader, peer] = [places.get(delegatee ?? ''), places.get(transfer?.peer ?? '')];
  const ring = (kind: string, share: number): JSX.Element => (
    <circle
      class={`ring ${kind}`}
      r="45"
      pathLength={1}
      stroke-dasharray={`${share} 1`}
      transform={`translate(${place.x} ${place.y}) rotate(-90)`}
    />
  );
  return (
    <g>
      {leader !== undefined && leader !== place && <Arrow from={place} to={leader} kind="delegation" />}
      {peer !== undefined && <Arrow from={peer} to={place} kind="transfer" />}
      {transfer !== undefined && ring('transfer', transfer.bytesReceived / transfer.bytesTotal)}
      {leaseUntil > time && ring('lease', (leaseUntil - time) / masterLeaseMs)}
    </g>
  );
}

interface NodeDiscProps {
  readonly node: NodeView;
  readonly place: Place;
  readonly isMember: boolean;
  readonly isSelected: boolean;
  readonly time: number;
  readonly select: (id: NodeId) => void;
}

function NodeDisc({ isMember, isSelected, node, place, select, time }: NodeDiscProps): JSX.Element {
  const { id, process, state } = node;
  const status = statusOf(node);
  return (
    <div class="node" style={styleAt(place)} data-node={id} data-process={process} data-status={status.text}>
      <button
        type="button"
        class={`disc tone-${status.tone}`}
        aria-label={`Node ${id}, ${status.text}, counter ${state?.total ?? 'unknown'}`}
        aria-pressed={isSelected}
        onClick={() => select(id)}
      >
        <span class="name">{id}</span>
        <span class={state?.isCorrupted ? 'total wrong' : 'total'}>{state?.total ?? '–'}</span>
      </button>
      <ul class={hasBadgesAbove(place) ? 'badges above' : 'badges'}>
        {badgesOf(node, isMember, time).map(({ icon, text, tone }, at) => (
          <li key={at} class={`tone-${tone}`}>
            {icon !== undefined && <Icon name={icon} />}
            {text}
          </li>
        ))}
      </ul>
    </div>
  );
}

/** A refusal colours the database for this many simulated milliseconds. */
const alarmMs = 1_000;

function DatabaseCard({ database, time }: { readonly database: DatabaseView; readonly time: number }): JSX.Element {
  const { accepted, refused } = database;
  const isAlarmed = refused !== undefined && time < refused.at + alarmMs;
  return (
    <div class={isAlarmed ? 'outsider database alarmed' : 'outsider database'}>
      <strong>
        <Icon name="database" /> Database
      </strong>
      <span class="tone-good">
        <Icon name="yes" /> accepts token {accepted.token}
      </span>
      {refused !== undefined && (
        <span class="tone-bad">
          <Icon name="no" /> refused token {refused.token}
        </span>
      )}
    </div>
  );
}

const runLooks = {
  running: ['lock', 'clock'],
  done: ['good', 'yes'],
  killed: ['bad', 'no'],
} as const;

function ReportsCard({ runs }: { readonly runs: readonly JobRun[] }): JSX.Element {
  return (
    <div class="outsider reports">
      <strong>Reports</strong>
      {runs.map(({ attempt, node, state, tick }) => (
        <span key={`${tick} ${attempt}`} class={`tone-${runLooks[state][0]}`}>
          <Icon name={runLooks[state][1]} /> {tick / 1_000} s: {state} on {node}
        </span>
      ))}
    </div>
  );
}
