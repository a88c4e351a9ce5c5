// A lock file holds the checksum of each tarball, so a released version must never get another content. The record of the previous release has
// the digests of its tarballs, and this module compares new tarballs with them.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { readPrevious } from './releases.mjs';

/** Returns the digest of each tarball in a folder, by file name. It covers the uncompressed archive, so no version of zlib changes it. */
export const digestsIn = (folder) =>
  Object.fromEntries(
    readdirSync(folder)
      .sort()
      .map((file) => [
        file,
        createHash('sha256')
          .update(gunzipSync(readFileSync(join(folder, file))))
          .digest('hex'),
      ]),
  );

export const releasedDigests = () => readPrevious('tarballs.json');

/** Returns the version of each package in the previous release, by name. The file names of its tarballs tell both. */
export const releasedVersions = () =>
  new Map(
    Object.keys(releasedDigests()).map((file) => {
      const [, name, version] = /^(.+)-([\d.]+)\.tgz$/.exec(file);
      return [name.replace(/^paxakos-/, '@paxakos/'), version];
    }),
  );

/** Returns the file names of the tarballs in a folder that have a released version, but another content. */
export const changedTarballs = (folder, released = releasedDigests()) =>
  Object.entries(digestsIn(folder))
    .filter(([file, digest]) => file in released && released[file] !== digest)
    .map(([file]) => file);
