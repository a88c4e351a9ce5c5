// Compares the breaks of the API with the list in `breaks.json` of the previous release. docs/release-tests.md describes that file.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { publicPackagesOf } from '../bootstrap.mjs';

const placeOf = (line) => line.split(': ')[0];
const inOneLine = (text) => text.replace(/\s+/g, ' ');

/** Returns the text of the changesets, and of the changelogs above the versions of the `released` packages. */
export function notesSince(released, workspace) {
  const folder = join(workspace, '.changeset');
  const changesets = readdirSync(folder)
    .filter((name) => name.endsWith('.md'))
    .map((name) => readFileSync(join(folder, name), 'utf8'));
  const changelogs = publicPackagesOf(workspace).flatMap(({ folder: home, manifest }) => {
    const path = join(home, 'CHANGELOG.md');
    const version = released.find((each) => each.manifest.name === manifest.name)?.manifest.version;
    return existsSync(path) ? readFileSync(path, 'utf8').split(`\n## ${version}\n`, 1) : [];
  });
  return [...changesets, ...changelogs].join('\n');
}

/** Returns each break that the list lacks, and each entry of the list that is needless or has no upgrade step in `notes`. */
export function unexcusedBreaks(breaks, { deliberate, harmless }, notes) {
  const listed = Object.keys({ ...deliberate, ...harmless });
  const broken = breaks.map(placeOf);
  const hasStep = (step) => step !== '' && inOneLine(notes).includes(step);
  return [
    ...breaks.filter((line) => !listed.includes(placeOf(line))),
    ...listed.filter((place) => !broken.includes(place)).map((place) => `${place}: is listed, but not broken`),
    ...Object.entries(deliberate)
      .filter(([, step]) => !hasStep(step))
      .map(([place, step]) => `${place}: no changeset or changelog has the upgrade step "${step}"`),
  ];
}
