package dev.casty.postgres;

import java.time.Duration;

/** A process that writes until it is killed, and prints each acknowledged entry. */
final class WritingProcess {
    private static final int LEDGERS = 8;

    private WritingProcess() {}

    /** Arguments: the database URL, the schema, and the lease in milliseconds. */
    public static void main(String... args) {
        var journal = PostgresJournal.at(args[0]).schema(args[1]).lease(Duration.ofMillis(Long.parseLong(args[2])));
        try (var open = journal.open()) {
            print("open");
            for (int each = 0; each < LEDGERS; each++) {
                var key = "/ledger-" + each;
                Thread.ofVirtual().start(() -> {
                    var ledger = new Ledger(open, key);
                    while (open.lost(key) == null) {
                        ledger.add(number -> print(key + " " + number));
                    }
                });
            }
            while (open.lost("/") == null) {
                Thread.sleep(10);
            }
            print("lost");
        } catch (InterruptedException e) {
            throw new AssertionError("nobody interrupts it", e);
        }
    }

    private static synchronized void print(String line) {
        System.out.println(line);
        System.out.flush();
    }
}
