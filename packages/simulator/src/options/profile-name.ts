/**
 * The number of faults in a run. `none`: no faults. `calm`: about 3 faults, on a network that otherwise loses no frames. `rough`: about 12
 * faults, the default. `storm`: about 40 faults.
 */
export type ProfileName = 'none' | 'calm' | 'rough' | 'storm';

/** All profiles. */
export const profileNames: readonly ProfileName[] = ['none', 'calm', 'rough', 'storm'];
