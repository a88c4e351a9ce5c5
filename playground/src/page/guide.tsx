import type { JSX } from 'preact';
import type { Player } from '../engine/player.ts';
import { tours } from '../tours/tours.ts';
import { Icon } from './icon.tsx';

interface GuideProps {
  readonly player: Player;
  readonly open: (fragment: string) => void;
}

/** Returns the label and the effect of the main button. It stays in one place through all tours, so Enter walks through them. */
function nextOf({ open, player }: GuideProps): readonly [string, () => void] {
  const { chapter, chapterIndex, isPlaying, time, tour } = player;
  if (tour === undefined || chapter === undefined) return ['Take the first tour', () => open(`tour=${tours[0]?.name}`)];
  if (time < chapter.to)
    return isPlaying ? ['Skip', () => void player.seek(chapter.to)] : ['Play step', () => player.setPlaying(true)];
  if (chapterIndex + 1 < tour.chapters.length) return ['Next', () => player.showChapter(chapterIndex + 1)];
  const next = tours[tours.findIndex(({ name }) => name === tour.name) + 1];
  return next === undefined
    ? ['Try it yourself', () => player.setPlaying(true)]
    : ['Next tour', () => open(`tour=${next.name}`)];
}

/** Says what the page shows: an introduction, or the chapter of a tour. */
export function Guide({ open, player }: GuideProps): JSX.Element {
  const { chapter, chapterIndex, tour } = player;
  const [label, next] = nextOf({ open, player });
  return (
    <section class="guide" aria-label="Guide">
      <div class="words" aria-live="polite">
        <h2>
          {tour?.title ?? 'These nodes agree on one counter. Try to break them.'}
          {tour !== undefined && <small>{` Step ${chapterIndex + 1} of ${tour.chapters.length}`}</small>}
        </h2>
        <p>
          {chapter?.text ??
            'This is the real library, on a simulated network in slow motion. Pick a node and kill it, cut a link, or drag the time back.'}
        </p>
      </div>
      <div class="steps">
        {tour !== undefined && (
          <>
            <button type="button" class="quiet" onClick={() => void player.leaveTour()}>
              Leave tour
            </button>
            <button type="button" onClick={() => player.showChapter(Math.max(0, chapterIndex - 1))}>
              Back
            </button>
          </>
        )}
        <button key="next" type="button" class={label === 'Skip' ? 'next' : 'next primary'} onClick={next}>
          {label} <Icon name="next" />
        </button>
      </div>
    </section>
  );
}
