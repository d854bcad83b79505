package bank;

import static dev.casty.tests.stored.reader.Check.soon;

/**
 * Senders that are parked for a limit. They also fill the memory budget, so that other actors are passivated between
 * their retries.
 */
final class StoredBacklog extends Contents {
    private static final int LETTERS = 430;

    StoredBacklog(Store store) {
        super(store);
    }

    @Override
    void read() throws Exception {
        soon("the letters", LETTERS, () -> world.list("letters").size());
    }

    @Override
    void reread() {}
}
