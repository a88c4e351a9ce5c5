// Goal: the storage suite detects every fault. Method: the reference storage without a fault must pass every case. With a fault,
// it must fail the case for which the table below lists this fault.
import test from 'ava';
import { type StorageCapability, type StorageFixture, storageCases } from '../../src/storage/index.ts';
import { eventTimeout } from '../../src/transport/expect.ts';
import { brokenTimeoutMs } from '../broken-fixture.ts';
import { type Fault, Place, ReferenceStorage } from '../reference-storage.ts';

const capabilities: StorageCapability[] = [
  'durable',
  'exclusive',
  'crash',
  'damage',
  'failsWrites',
  'trims',
  'resources',
];

function fixture(fault: Fault): StorageFixture {
  let place = new Place();
  let timers = 0;
  return {
    storage() {
      timers += fault === 'leavesATimer' ? 1 : 0;
      return new ReferenceStorage(place, fault);
    },
    crash() {
      place.isPowered = false;
      const { records, snapshot, droppedCount, droppedTo } = place;
      place = Object.assign(new Place(), { records: [...records], snapshot, droppedCount, droppedTo });
    },
    damage() {
      place.isDamaged = true;
    },
    failWrites(isFailing) {
      place.isFailing = isFailing;
    },
    resources: () => Array.from({ length: timers }, () => 'Timeout'),
    async [Symbol.asyncDispose]() {},
  };
}

const faults: Record<string, readonly Fault[]> = {
  'an empty location has no snapshot and no records': ['beginsWithARecord', 'retainsFromZero'],
  'a storage that is not open rejects reads and writes with PAXAKOS_STORAGE_CLOSED': [
    'appendsWhileClosed',
    'savesWhileClosed',
    'readsWhileClosed',
    'opensSnapshotsWhileClosed',
  ],
  'close may be called twice, and on a storage that was never opened': ['closesOnce'],
  'a storage can be opened only once': ['opensTwice'],
  'H49 a second storage at the same location is refused until the first one is closed': [
    'sharesThePlace',
    'staysLocked',
  ],
  'H49 if many storages open one location at once, at most one succeeds': ['sharesThePlace'],
  'nothing keeps the process alive after close': ['leavesATimer'],
  '5,000 appends in one turn of the event loop all resolve in order': [
    'resolvesOutOfOrder',
    'losesOneOfMany',
    'readsInReverse',
  ],
  'appends from many writers over many turns of the event loop keep their order': ['readsInReverse'],
  'an empty append resolves after the appends before it': ['ignoresEmptyAppends'],
  'the records of one append stay separate': ['joinsRecords'],
  'the parts of a record are joined in order': ['dropsEmptyParts', 'keepsTheLastPart'],
  'H62 neither append nor a reader changes the appended bytes': ['writesOverParts', 'keepsTheWholeBuffer'],
  'records of 16 MiB can be appended together with small ones': ['cutsLargeRecords'],
  'a record of any size is returned unchanged': ['cutsAt64KiB'],
  'read returns every record of the requested rounds, in the order in which they were appended': [
    'readsOnlyFirstRounds',
    'readsByLastRound',
  ],
  'read does not return records without rounds': ['givesRecordsWithoutRounds'],
  'H63 round numbers can be as large as 2^53 - 1': ['rounds32Bit'],
  'several readers can read while records are appended': ['oneReader'],
  'a reader may stop early, or never begin': ['waitsForReaders'],
  'retainedFrom: read returns every record from this round onwards': ['dropsWithoutSaying'],
  'retainedFrom: stays correct after a restart': ['forgetsWhatWasDropped'],
  'a reader gets all records that existed when it began, even if a snapshot drops them': ['dropsUnderReaders'],
  'a snapshot replaces records appended before saveSnapshot was called, and no later ones': [
    'snapshotTakesLater',
    'snapshotTakesNothing',
  ],
  'open returns the snapshot that was saved last': ['keepsTheHighestSnapshot'],
  'a snapshot of 16 MiB is returned unchanged, even after an empty one': ['cutsSnapshots'],
  'H82 appends resolve while a snapshot is being read': ['snapshotTakesLater'],
  'saveSnapshot changes nothing if reading the new snapshot throws': ['keepsFailedSnapshots', 'failsWithSnapshots'],
  'any range of a snapshot can be read, even after a newer one was saved': ['ignoresRanges', 'keepsOneSnapshot'],
  'all appended records are returned, in order, after a restart': ['forgets', 'reopensInReverse'],
  'close writes all earlier appends': ['closeDropsWhatWaits'],
  'open returns only the records that existed when it was called': ['givesWhatIsAppendedSince'],
  'a log of 20,000 records can be opened': ['forgetsPast10000'],
  'H3 after a crash, the log is a prefix of the appended records, and holds every resolved append': ['resolvesEarly'],
  'H39 after a crash, there is a complete snapshot: the last saved one, or a newer one': ['savesEarly'],
  'H43 a log opens if only records that its snapshot covers are damaged': ['refusesOldDamage', 'retainsDamage'],
  'H43 a log is refused if a record that no snapshot covers is damaged': ['returnsDamage'],
  'retainedFrom: rises when a snapshot drops old records, but not beyond the snapshot': ['neverDrops'],
  'all appends whose write fails reject with a StorageError': ['acknowledgesFailedAppends', 'throwsPlainErrors'],
  'a snapshot whose write fails rejects with a StorageError': ['acknowledgesFailedSnapshots'],
  'after a failed append, every later write rejects, even if the disk works again': ['goesOnAfterAFailure'],
  'after a failed append, the next storage has all earlier records': ['wipesAfterAFailure'],
  'readNote, if the storage has it, returns the note that was written last under a name': [
    'ignoresNotes',
    'keepsOneNote',
  ],
  'a note survives a snapshot and a restart, if the storage has notes': ['forgetsNotes', 'snapshotTakesNotes'],
};

const fullTimeoutMs = eventTimeout.ms;
const all = storageCases(() => fixture('none'), capabilities);

test('each case has at least one fault that it must detect', (t) => {
  t.deepEqual(Object.keys(faults).sort(), all.map(({ title }) => title).sort());
});

for (const each of all) {
  test.serial(`the reference storage passes: ${each.title}`, (t) => {
    eventTimeout.ms = fullTimeoutMs;
    return t.notThrowsAsync(each.run());
  });
}

for (const [title, broken] of Object.entries(faults)) {
  for (const fault of broken) {
    test.serial(`the fault ${fault} is detected by the case: ${title}`, async (t) => {
      const noticing = storageCases(() => fixture(fault), capabilities).find((each) => each.title === title);
      eventTimeout.ms = brokenTimeoutMs;
      await t.throwsAsync(async () => noticing?.run());
    });
  }
}
