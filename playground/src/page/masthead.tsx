/// <reference types="vite/client" />
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Player } from '../engine/player.ts';
import { tours } from '../tours/tours.ts';
import { Icon } from './icon.tsx';

async function copyLink(player: Player): Promise<void> {
  history.replaceState(history.state, '', `#${await player.permalink()}`);
  try {
    await navigator.clipboard.writeText(location.href);
    player.notice = 'Link copied. It restores this run at this moment.';
  } catch {
    player.notice = `The browser has refused to copy. This link restores the run: ${location.href}`;
  }
}

function switchTheme(): void {
  const { dataset } = document.documentElement;
  const present = dataset.theme ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
  dataset.theme = present === 'dark' ? 'light' : 'dark';
}

interface MastheadProps {
  readonly player: Player;
  readonly open: (fragment: string) => void;
}

export function Masthead({ open, player }: MastheadProps): JSX.Element {
  const nav = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    // On a narrow screen, the list scrolls sideways.
    const current = nav.current?.querySelector<HTMLElement>('[aria-current="true"]');
    if (current) nav.current?.scrollTo({ left: current.offsetLeft - 80 });
  }, [player.tour]);
  return (
    <header class="masthead">
      <h1>
        paxakos <span>playground</span>
      </h1>
      <nav ref={nav} aria-label="Tours">
        <span>Tours</span>
        {tours.map(({ name, title }) => (
          <button
            key={name}
            type="button"
            class="quiet"
            aria-current={player.tour?.name === name}
            onClick={() => open(`tour=${name}`)}
          >
            {title}
          </button>
        ))}
      </nav>
      <div class="tools">
        <a class="quiet" href={import.meta.env.MANUAL_URL}>
          <Icon name="book" /> Manual
        </a>
        <button type="button" class="quiet" aria-label="Start over" onClick={() => open('')}>
          <Icon name="restart" /> <span>Start over</span>
        </button>
        <button type="button" class="quiet" aria-label="Copy link" onClick={() => void copyLink(player)}>
          <Icon name="link" /> <span>Copy link</span>
        </button>
        <button type="button" class="quiet" aria-label="Light or dark" title="Light or dark" onClick={switchTheme}>
          <Icon name="theme" />
        </button>
      </div>
    </header>
  );
}
