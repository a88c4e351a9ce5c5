import type { Player } from '../engine/player.ts';

/** Lets the space bar play and pause, and the arrow keys step. */
export function listenToKeys(player: Player): void {
  // A click also leaves the focus on a button. `:focus-visible` cannot tell the difference, because any key switches it on.
  let isFocusFromTab = false;
  addEventListener('pointerdown', () => {
    isFocusFromTab = false;
  });
  addEventListener('keydown', (event) => {
    const { altKey, ctrlKey, key, metaKey, repeat } = event;
    const target = event.target as Element;
    if (key === 'Tab') isFocusFromTab = true;
    if (altKey || ctrlKey || metaKey) return;
    // These keys keep their usual meaning in a control that uses them.
    if (key === ' ' && !(isFocusFromTab && target.matches('button, select'))) {
      event.preventDefault();
      if (!repeat) player.setPlaying(!player.isPlaying);
    } else if ((key === 'ArrowLeft' || key === 'ArrowRight') && !target.matches('input, select')) {
      event.preventDefault();
      void player.step(key === 'ArrowLeft' ? -1 : 1);
    }
  });
}
