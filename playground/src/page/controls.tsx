import type { ComponentChildren, JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Action } from '../engine/action.ts';
import { environmentChoices, type NodeId } from '../engine/settings.ts';
import { linkName, type Moment, type NodeView } from '../engine/view.ts';
import { DecorationSwitches } from './decoration-switches.tsx';
import { Icon } from './icon.tsx';
import { type CommandGroup, newMemberCommand, nodeCommands } from './node-commands.ts';
import { Choice, CommandButton, type Desk, DeskContext } from './widgets.tsx';

/** The tabs, each with the hint that it shows while there is nothing else to say. */
const tabs = {
  Node: 'Point at a button to see what it does.',
  Network: 'You can also click a link in the picture.',
  Decorations: 'Decorations are plugins. A change restarts all running nodes, with their disks.',
} as const;
type Tab = keyof typeof tabs;

interface ControlsProps {
  readonly moment: Moment;
  readonly node: NodeView;
  readonly select: (id: NodeId) => void;
  readonly act: (action: Action) => void;
  /** The last call with its result. */
  readonly children: ComponentChildren;
}

export function Controls({ act, children, moment, node, select }: ControlsProps): JSX.Element {
  const [tab, setTab] = useState<Tab>('Node');
  const [hint, explain] = useState<string | undefined>(undefined);
  const desk = useMemo((): Desk => {
    const perform = (action: Action): void => {
      explain(undefined);
      act(action);
    };
    return { act: perform, explain };
  }, [act]);
  return (
    <section class="panel controls" aria-label="Controls">
      <div class="tabs">
        {(Object.keys(tabs) as Tab[]).map((name) => (
          <button key={name} type="button" aria-pressed={name === tab} onClick={() => setTab(name)}>
            {name}
          </button>
        ))}
      </div>
      <DeskContext.Provider value={desk}>
        <div class="sheet" key={tab}>
          {tab === 'Node' && <NodeSheet {...{ moment, node, select }} />}
          {tab === 'Network' && <NetworkSheet {...{ moment, node }} />}
          {tab === 'Decorations' && <DecorationSwitches {...{ moment, node }} />}
        </div>
      </DeskContext.Provider>
      <p class="hint">{hint ?? ((tab === 'Node' && children) || tabs[tab])}</p>
    </section>
  );
}

function Group({ commands, title }: CommandGroup): JSX.Element {
  return (
    <fieldset>
      <legend>{title}</legend>
      <div class="commands">
        {commands.map((command, at) => (
          <CommandButton key={at} command={command} />
        ))}
      </div>
    </fieldset>
  );
}

function NodeSheet({ moment, node, select }: Pick<ControlsProps, 'moment' | 'node' | 'select'>): JSX.Element {
  return (
    <>
      <div class="picker">
        <div class="segments">
          {moment.nodes.map(({ id }) => (
            <button
              key={id}
              type="button"
              aria-label={`Select node ${id}`}
              aria-pressed={id === node.id}
              onClick={() => select(id)}
            >
              {id}
            </button>
          ))}
        </div>
        <CommandButton command={newMemberCommand(moment)}>
          <Icon name="plus" />
        </CommandButton>
      </div>
      {nodeCommands(moment, node).map((group) => (
        <Group key={group.title} {...group} />
      ))}
    </>
  );
}

function NetworkSheet({ moment, node }: Pick<ControlsProps, 'moment' | 'node'>): JSX.Element {
  const { cuts, nodes, settings } = moment;
  const pairs = nodes.flatMap(({ id }, at) => nodes.slice(at + 1).map((other) => [id, other.id] as const));
  const isolate = `Isolate node ${node.id}`;
  const link = ([one, other]: readonly [NodeId, NodeId]): JSX.Element => {
    const isCut = cuts.includes(linkName(one, other));
    const hint = `${isCut ? 'Mends' : 'Cuts'} this link in both directions.`;
    const action: Action = isCut ? ['mend', one, other] : ['cut', one, other];
    return (
      <CommandButton key={one + other} command={{ label: `Cut ${one} from ${other}`, action, hint }} isPressed={isCut}>
        {`${one}${isCut ? '×' : '–'}${other}`}
      </CommandButton>
    );
  };
  return (
    <>
      <Choice title="Appends per second" name="load" values={environmentChoices.load} settings={settings} />
      <Choice title="Delay in ms" name="delay" values={environmentChoices.delay} settings={settings} />
      <Choice title="Loss in percent" name="loss" values={environmentChoices.loss} settings={settings} />
      <Group
        title="Partitions"
        commands={[
          { label: 'Cut off a minority', action: ['split'], hint: 'Splits the members into two unequal groups.' },
          { label: isolate, action: ['isolate', node.id], hint: 'Cuts all links of the selected node.' },
          { label: 'Mend all links', action: ['heal'], hint: 'Ends all partitions.' },
        ]}
      />
      <fieldset>
        <legend>Cut single links</legend>
        <div class="links">{pairs.map(link)}</div>
      </fieldset>
    </>
  );
}
