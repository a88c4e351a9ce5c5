/// <reference types="vite/client" />
import { render } from 'preact';
import { Player } from './engine/player.ts';
import { App } from './page/app.tsx';
import { listenToKeys } from './page/keyboard.ts';
import { RunHistory } from './page/run-history.ts';
import './page/styles/theme.css';
import './page/styles/layout.css';
import './page/styles/stage.css';
import './page/styles/panels.css';

const player = new Player();
const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
const runHistory = new RunHistory(player, () => !reducedMotion.matches);
const open = (fragment: string): void => runHistory.open(fragment);
const root = document.getElementById('root') as HTMLElement;
const draw = (): void => render(<App player={player} isStill={reducedMotion.matches} open={open} />, root);

/** A replay shows its progress at this interval. More frames would take the processor from the replay. */
const progressMs = 300;
let isFrameDue = false;
let lastFrameAt = 0;

/** Only a change asks for a frame, and each tick ends with one. A paused page therefore draws nothing. */
function requestFrame(): void {
  if (!isFrameDue) requestAnimationFrame(frame);
  isFrameDue = true;
}

function frame(now: number): void {
  isFrameDue = false;
  draw();
  void player.tick(now - lastFrameAt);
  lastFrameAt = now;
}

player.onChange = requestFrame;
setInterval(() => player.replay && requestFrame(), progressMs);
listenToKeys(player);
void runHistory.showCurrent();
requestFrame();
