import { crc32 } from 'node:zlib';
import { ByteWriter } from '@paxakos/core/plugin-kit';
import type { RecoveredState } from './recover-state.ts';

const sectionTypes = { image: 1, state: 4, end: 5 } as const;

/**
 * Yields a backup from which the founders of the new cluster start. It has version 1 of the snapshot format, which every later release reads.
 * Founders take only the name of the cluster, the round and the state from a backup, so the other fields are blank.
 */
export function* encodeBackup({ cluster, round, parts }: RecoveredState): Generator<Uint8Array> {
  yield Uint8Array.of(0x50, 0x58, 0x53, 0x97, 1);
  let checksum = 0;
  const section = (type: number, bytes: Uint8Array): readonly Uint8Array[] => {
    if (bytes.length > 0) checksum = crc32(bytes, checksum);
    const header = new ByteWriter();
    header.u8(type);
    header.u32(bytes.length);
    header.u32(checksum);
    header.u32(crc32(header.view()));
    return [header.view(), bytes];
  };
  yield* section(sectionTypes.image, imageOf(cluster, round));
  for (const part of parts) yield* section(sectionTypes.state, part);
  yield* section(sectionTypes.end, new Uint8Array());
}

function imageOf(cluster: string, round: number): Uint8Array {
  const image = new ByteWriter();
  image.text(cluster, 255);
  image.nodeId('migration');
  const incarnationAndSecret = new Uint8Array(32);
  image.raw(incarnationAndSecret);
  image.varint(round);
  const notFinalAndVersion = [0, 1];
  const emptyFounding = [0, 1, 0, 0];
  const emptyFacts = [0, 1, 0, 0, 0];
  const passiveWithoutNumbers = [0, 0, 0];
  image.raw(Uint8Array.from([notFinalAndVersion, emptyFounding, emptyFacts, passiveWithoutNumbers].flat()));
  return image.view();
}
