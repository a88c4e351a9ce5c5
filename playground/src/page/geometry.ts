import type { NodeView } from '../engine/view.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A thing on the stage. Lines end at its `radius`. */
export interface Place extends Point {
  readonly radius: number;
}

/** A rectangle around a point. It reaches `width` to the left and the right, and `height` up and down. */
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export const stageSize = { width: 600, height: 590 } as const;
export const centre: Point = { x: 300, y: 296 };
const ringRadius = 210;

/** Returns the place of each node on a ring, of the database in its middle, and of the client in a corner. */
export function placesOf(nodes: readonly NodeView[]): ReadonlyMap<string, Place> {
  // With an even number, a node at the top would put another one at the very bottom, where its labels have no room.
  const turn = nodes.length % 2 === 0 ? -0.5 : 0;
  const ring = nodes.map(({ id }, at): [string, Place] => {
    const angle = ((at + turn) / nodes.length) * 2 * Math.PI;
    return [id, { x: centre.x + ringRadius * Math.sin(angle), y: centre.y - ringRadius * Math.cos(angle), radius: 46 }];
  });
  return new Map([...ring, ['database', { ...centre, radius: 76 }], ['client', { x: 44, y: 22, radius: 36 }]]);
}

/** A line of text takes this much of the stage on a phone, and less on a larger screen. */
const lineHeight = 34;

export const hasBadgesAbove = ({ y }: Point): boolean => y < centre.y;

/** Returns the room that the badges of a node may take. */
export function badgesBox(place: Place, count: number): Box {
  const height = (count * lineHeight) / 2;
  return { x: place.x, y: place.y + (hasBadgesAbove(place) ? -1 : 1) * (50 + height), width: 90, height };
}

/** Returns the room that the cards in the middle take, with so many lines. */
export const cardsBox = (lines: number): Box => ({ ...centre, width: 95, height: (lines * lineHeight) / 2 });

/** Returns the point at `share` of the way between the edges of two places, moved `aside` to the right. */
export function between(from: Place, to: Place, share: number, aside = 0): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const along = from.radius + share * (length - from.radius - to.radius);
  return { x: from.x + dx * along - dy * aside, y: from.y + dy * along + dx * aside };
}

export const degreesOf = (from: Point, to: Point): number => (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;

/** Returns the style that puts an HTML element at a point of the stage. */
export const styleAt = ({ x, y }: Point): { readonly left: string; readonly top: string } => ({
  left: `${(100 * x) / stageSize.width}%`,
  top: `${(100 * y) / stageSize.height}%`,
});
