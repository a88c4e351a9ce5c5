import type { JSX } from 'preact';
import type { Action } from '../engine/action.ts';
import type { Moment, NodeView } from '../engine/view.ts';
import { shortcutCommands } from './node-commands.ts';
import { CommandButton, DeskContext } from './widgets.tsx';

interface ShortcutsProps {
  readonly moment: Moment;
  readonly node: NodeView;
  readonly act: (action: Action) => void;
}

const showControls = (): void => document.querySelector('.controls')?.scrollIntoView();

/** On a phone, the controls lie below the cluster. These buttons stay on the screen, so that a user sees an action and its effect together. */
export function Shortcuts({ act, moment, node }: ShortcutsProps): JSX.Element {
  return (
    <section class="shortcuts" aria-label="Shortcuts">
      <strong>Node {node.id}</strong>
      <DeskContext.Provider value={{ act, explain: () => {} }}>
        {shortcutCommands(moment, node).map((command, at) => (
          <CommandButton key={at} command={command} />
        ))}
      </DeskContext.Provider>
      <button type="button" class="quiet" onClick={showControls}>
        More
      </button>
    </section>
  );
}
