package bank;

import static bank.Archive.LARGE;

/** On replicas: a snapshot and a change that are each larger than a message between nodes. */
final class StoredLarge extends Contents {
    StoredLarge(Store store) {
        super(store);
    }

    private void append(int number, int bytes) throws Exception {
        answers(
                "volume " + number,
                number,
                () -> ArchiveRef.of(system, "large").once("volume " + number).ask(new Archive.Append(bytes)));
    }

    @Override
    void read() throws Exception {
        append(3, LARGE);
        append(4, 10);
        reread();
    }

    @Override
    void reread() throws Exception {
        answers(
                "the checksums",
                Archive.checksumsOf(LARGE + 500_000, 10, LARGE, 10),
                () -> ArchiveRef.of(system, "large").ask(new Archive.GetChecksums()));
    }
}
