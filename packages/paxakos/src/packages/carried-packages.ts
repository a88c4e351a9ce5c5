// What the tarball of `paxakos` contains of other packages. In the workspace they are installed instead, so both tables are empty. The
// packer replaces this module (`scripts/pack/carried.mjs`).

/** A transport that does not import its driver, so that a program can be bundled without that driver. */
export interface CarriedAdapter {
  /** Supplies each export of the driver that the transport uses. */
  useDriver(exportOf: (name: string) => unknown): void;
}

export const carriedVersions: Readonly<Record<string, string>> = {};

export const carriedAdapters: Readonly<Record<string, () => Promise<CarriedAdapter>>> = {};
