// Lists the packages that are bundled into the tarball of `paxakos`. The packer replaces this module (`scripts/pack/carried.mjs`). In the
// workspace, those packages are installed normally, so both tables are empty.

/** A transport that does not import its driver, so that a program can be bundled without that driver. */
export interface CarriedAdapter {
  /** Supplies each export of the driver that the transport uses. */
  useDriver(exportOf: (name: string) => unknown): void;
}

export const carriedVersions: Readonly<Record<string, string>> = {};

export const carriedAdapters: Readonly<Record<string, () => Promise<CarriedAdapter>>> = {};
