import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { seconds } from '../engine/player.ts';
import { type DecorationName, type OptionName, optionChoices } from '../engine/settings.ts';
import type { Moment, NodeView } from '../engine/view.ts';
import { trialCommands } from './node-commands.ts';
import { Choice, CommandButton, DeskContext } from './widgets.tsx';

/** The decorations in the order of the list, the most visible first. */
const purposes: Record<DecorationName, string> = {
  masterLeases: 'The leader reads without a message',
  delegation: 'Appends go to the leader',
  catchUp: 'Fetches a snapshot if far behind',
  verify: 'Compares the states of all nodes',
  ensureLeadership: 'Replaces a dead leader',
  heartbeats: 'Notices a lost majority',
  autofill: 'Fills gaps with no-ops',
  leadership: 'Hands the leadership over',
  trackLeadership: 'Infers who leads',
  locks: 'The leaser, with fencing tokens',
  releaser: 'Clears expired locks sooner',
  elections: 'One node runs a job',
  presence: 'Lists the live processes',
  maps: 'Keys that all nodes share',
  schedules: 'Runs each tick of a job once',
  clients: 'Serves processes that are not members',
  schemas: 'Refuses invalid entries',
  logging: 'Reports problems in the journal',
};

const options: Partial<Record<DecorationName, readonly OptionName[]>> = {
  catchUp: ['chunkBytes', 'chunksInFlightMax', 'stalledMs'],
  verify: ['everyRounds', 'intervalMs'],
};

export function DecorationSwitches({
  moment,
  node,
}: {
  readonly moment: Moment;
  readonly node: NodeView;
}): JSX.Element {
  const { act } = useContext(DeskContext);
  const { settings } = moment;
  const trials = trialCommands(moment, node);
  const draw = (name: DecorationName): JSX.Element => {
    const isOn = settings.decorations.includes(name);
    const trial = trials[name];
    return (
      <li key={name}>
        <button
          type="button"
          role="switch"
          aria-checked={isOn}
          onClick={() => act(isOn ? ['off', name] : ['on', name])}
        >
          <code>{name}</code> <small>{purposes[name]}</small>
        </button>
        {isOn &&
          options[name]?.map((option) => (
            <Choice
              key={option}
              title={option}
              name={option}
              values={optionChoices[option]}
              settings={settings}
              show={option.endsWith('Ms') ? (ms) => seconds(ms, 0) : String}
            />
          ))}
        {isOn && trial !== undefined && <CommandButton command={trial} />}
      </li>
    );
  };
  return <ul class="switches">{(Object.keys(purposes) as DecorationName[]).map(draw)}</ul>;
}
