import type { JSX } from 'preact';
import { useCallback, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { Action } from '../engine/action.ts';
import { type Player, seconds } from '../engine/player.ts';
import type { NodeId } from '../engine/settings.ts';
import type { NodeView } from '../engine/view.ts';
import { Application, NoteText } from './application.tsx';
import { Controls } from './controls.tsx';
import { Guide } from './guide.tsx';
import { Icon } from './icon.tsx';
import { Logs } from './logs.tsx';
import { Masthead } from './masthead.tsx';
import { Shortcuts } from './shortcuts.tsx';
import { Stage } from './stage.tsx';
import { TimeBar } from './time-bar.tsx';

/** The journal shows this many notes. */
const notesMax = 40;

interface AppProps {
  readonly player: Player;
  /** True if the user prefers reduced motion. */
  readonly isStill: boolean;
  readonly open: (fragment: string) => void;
}

/** On a short phone, the masthead gives way to the part of the page that a tour is about. */
function revealOnPhone(selector: string): void {
  if (matchMedia('(width < 720px)').matches) document.querySelector(selector)?.scrollIntoView({ block: 'nearest' });
}

export function App({ isStill, open, player }: AppProps): JSX.Element {
  const { chapter, moment, run, time, tour } = player;
  const [selected, select] = useState<NodeId>('a');
  useLayoutEffect(() => chapter && select(chapter.node), [chapter]);
  useLayoutEffect(() => tour && revealOnPhone(tour.isAboutLogs ? '.logs' : '.arena'), [tour]);
  const node = moment.nodes.find(({ id }) => id === selected) ?? (moment.nodes[0] as NodeView);
  const act = useCallback((action: Action) => void player.act(action), [player]);
  // Only the stage and the time bar change with each frame.
  const panels = useMemo(() => {
    const notes = run.recording.notesAt(time, notesMax);
    const call = notes.find(({ kind, who }) => kind === 'call' && who === node.id);
    return (
      <>
        <Controls {...{ act, moment, node, select }}>{call && <NoteText note={call} time={time} />}</Controls>
        <Logs moment={moment} entries={run.recording.entries} />
        <Application {...{ moment, notes, time }} />
      </>
    );
  }, [moment, node]);
  const shortcuts = useMemo(() => <Shortcuts {...{ act, moment, node }} />, [moment, node]);
  return (
    <div class="app" data-tour={tour && (tour.isAboutLogs ? 'logs' : 'stage')}>
      <Masthead {...{ open, player }} />
      <main data-time={time} data-fingerprint={moment.fingerprint} aria-busy={player.replay !== undefined}>
        <Guide {...{ open, player }} />
        <Stage selected={node.id} {...{ isStill, player, select }} />
        {panels}
      </main>
      <footer>
        <Notice player={player} />
        {tour === undefined && shortcuts}
        <TimeBar player={player} />
      </footer>
    </div>
  );
}

function Notice({ player }: { readonly player: Player }): JSX.Element {
  const { notice, replay } = player;
  const dismiss = (): void => {
    player.notice = undefined;
  };
  return (
    <div class="notices" role="status">
      {replay !== undefined && (
        <p class="notice replay">
          Replaying the run up to {seconds(replay.to)} <progress max={replay.to} value={replay.run.progress} />
        </p>
      )}
      {replay === undefined && notice !== undefined && (
        <p class="notice">
          <span>{notice}</span>
          <button type="button" class="quiet" aria-label="Dismiss" onClick={dismiss}>
            <Icon name="no" />
          </button>
        </p>
      )}
    </div>
  );
}
