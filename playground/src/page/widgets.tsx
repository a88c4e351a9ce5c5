import { type ComponentChildren, createContext, type JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { Action } from '../engine/action.ts';
import type { SettingName, Settings } from '../engine/settings.ts';
import type { Command } from './node-commands.ts';

/** What a control can do: perform an action, and explain itself in the hint of the controls. */
export interface Desk {
  readonly act: (action: Action) => void;
  readonly explain: (hint: string | undefined) => void;
}

export const DeskContext = createContext<Desk>({ act: () => {}, explain: () => {} });

interface CommandButtonProps {
  readonly command: Command;
  readonly isPressed?: boolean;
  /** Shown in place of the label. */
  readonly children?: ComponentChildren;
}

/** A button that cannot be used stays focusable, and says why. */
export function CommandButton({ children, command, isPressed }: CommandButtonProps): JSX.Element {
  const { act, explain } = useContext(DeskContext);
  const { action, hint, label, obstacle } = command;
  const show = (): void => explain(obstacle ?? hint);
  const hide = (): void => explain(undefined);
  return (
    <button
      type="button"
      aria-label={children === undefined ? undefined : label}
      aria-description={obstacle ?? hint}
      aria-disabled={obstacle !== undefined}
      aria-pressed={isPressed}
      onPointerEnter={show}
      onPointerLeave={hide}
      onFocus={show}
      onBlur={hide}
      onClick={() => (obstacle === undefined ? act(action) : show())}
    >
      {children ?? label}
    </button>
  );
}

interface ChoiceProps {
  readonly title: string;
  readonly name: SettingName;
  readonly values: readonly number[];
  readonly settings: Settings;
  readonly show?: (value: number) => string;
}

export function Choice({ name, settings, show = String, title, values }: ChoiceProps): JSX.Element {
  const { act } = useContext(DeskContext);
  return (
    <fieldset class="choice">
      <legend>{title}</legend>
      <div class="segments">
        {values.map((value) => (
          <button
            key={value}
            type="button"
            aria-pressed={value === settings[name]}
            onClick={() => value === settings[name] || act([name, value] as unknown as Action)}
          >
            {show(value)}
          </button>
        ))}
      </div>
    </fieldset>
  );
}
