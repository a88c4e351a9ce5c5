/** The measurements of one machine, in the order in which `--one-machine` runs them. Each name is also a flag. */
export const partNames = ['tools', 'replicas', 'overlap', 'starts', 'maps', 'memory'] as const;
export type PartName = (typeof partNames)[number];
