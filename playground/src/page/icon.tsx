import type { JSX } from 'preact';

/** Strokes on a grid of 16 by 16. */
const paths = {
  play: 'M5 3v10l8-5z',
  pause: 'M5.5 3.5v9M10.5 3.5v9',
  back: 'M4 3.5v9M12 4v8L6.5 8z',
  forward: 'M12 3.5v9M4 4v8l5.5-4z',
  crown: 'M3 12 2 5l3.5 2.5L8 3.5l2.5 4L14 5l-1 7z',
  lock: 'M3.5 7.5h9v6h-9zM5.5 7.5V5a2.5 2.5 0 0 1 5 0v2.5',
  members: 'M8 8a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5zM3 13.5c.5-4 9.5-4 10 0',
  map: 'M2.5 8.5 8 3h5v5l-5.5 5.5zM10.5 5.5h.01',
  noop: 'M6 8h4',
  yes: 'm3.5 8.5 3 3 6-7',
  no: 'm4 4 8 8M12 4l-8 8',
  plus: 'M8 3.5v9M3.5 8h9',
  warning: 'M8 2.5 14 13H2zM8 6.5v3M8 11.3v.01',
  clock: 'M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12zM8 5v3.2l2 1.3',
  database: 'M3 4c0 2.5 10 2.5 10 0S3 1.5 3 4v8c0 2.5 10 2.5 10 0V4M3 8c0 2.5 10 2.5 10 0',
  link: 'm6.5 9.5 3-3M7.5 4.5l1-1a2.8 2.8 0 0 1 4 4l-1 1M8.5 11.5l-1 1a2.8 2.8 0 0 1-4-4l1-1',
  book: 'M8 4.5C6.5 3 4 3 2 3.5v9c2-.5 4.5-.5 6 1 1.5-1.5 4-1.5 6-1v-9C12 3 9.5 3 8 4.5v9',
  restart: 'M3 8a5 5 0 1 0 1.7-3.7L3 6M3 2.8V6h3.2',
  theme: 'M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12zM8 2v12M8 5l2.5-2M8 8.5 12.5 4.5M8 12l5.8-5',
  next: 'M3 8h10M9 4l4 4-4 4',
} as const;

export type IconName = keyof typeof paths;

export function Icon({ name }: { readonly name: IconName }): JSX.Element {
  return (
    <svg class={`icon icon-${name}`} viewBox="0 0 16 16" aria-hidden="true">
      <path d={paths[name]} />
    </svg>
  );
}
