// Lists the packages that are bundled into the tarball of `paxakos`. The packer replaces this module (`scripts/pack/carried.mjs`). In the
// workspace, those packages are installed normally, so both tables are empty.

/**
 * A transport that is bundled in `paxakos`. It does not import the client library of its bus (the driver), so that a program
 * can be bundled without that library.
 */
export interface CarriedAdapter {
  /** Gives the transport its driver. `exportOf` returns the export of the driver that has the given name. */
  useDriver(exportOf: (name: string) => unknown): void;
}

export const carriedVersions: Readonly<Record<string, string>> = {};

export const carriedAdapters: Readonly<Record<string, () => Promise<CarriedAdapter>>> = {};
