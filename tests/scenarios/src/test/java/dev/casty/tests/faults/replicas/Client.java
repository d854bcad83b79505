package dev.casty.tests.faults.replicas;

import dev.casty.AskTimeoutException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.NodeUnreachableException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.testkit.history.Outcome;
import dev.casty.tests.faults.NodeLog;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Sends asks to guestbooks sequentially, logging each before it starts and after it completes. A retrying client
 * repeats idempotent asks until it gets a reply.
 */
final class Client {
    /** An ask starts: {@code operation book message guest}. */
    static final String ASKED = "CLIENT-ASKED";
    /** An ask got a reply: {@code operation guests}. */
    static final String ANSWERED = "CLIENT-ANSWERED";
    /** An ask failed: {@code operation exception}, and whether the exception guarantees that it was not handled. */
    static final String FAILED = "CLIENT-FAILED";
    /** The client has stopped retrying: {@code book}. */
    static final String GAVE_UP = "CLIENT-GAVE-UP";

    static final String SIGN = "sign";
    static final String SIGN_ONCE = "sign-once";
    static final String SIGN_SLOWLY = "sign-slowly";
    static final String READ = "read";

    /** How long an ask is retried. */
    static final Duration RETRY_TIMEOUT = Duration.ofSeconds(40);

    private static final long PAUSE_NANOS = 200_000_000;
    /** The interval at which a new book is started, which keeps each history short enough to check quickly. */
    private static final long PERIOD_NANOS = 3_000_000_000L;
    /** The number of books in use at a time, chosen so that each is in use for longer than a failover takes. */
    private static final int BOOKS = 8;

    private static final String BOOK = "book-";
    /** Separates the number of a private book from the name of its client. */
    private static final String OWN = "-";

    /** The exceptions that an ask may fail with. An idempotent ask can be retried after any of them. */
    private static final Set<Class<?>> EXPECTED = Set.of(
            AskTimeoutException.class,
            QuorumUnavailableException.class,
            NodeUnreachableException.class,
            OwnerUnavailableException.class);

    private final ClusterSystem system;
    private final String name;
    private final boolean retries;
    private final BooleanSupplier shuttingDown;
    private int operations;

    /**
     * Creates a client for use by one thread.
     *
     * @param retries whether to retry, instead of moving on to books that may have a quorum
     * @param shuttingDown whether the system is shutting down, in which case asks may fail in any way
     */
    Client(ClusterSystem system, String name, boolean retries, BooleanSupplier shuttingDown) {
        this.system = system;
        this.name = name;
        this.retries = retries;
        this.shuttingDown = shuttingDown;
    }

    /** Sends a random ask to a book that is in use. */
    void askSomething() {
        var random = ThreadLocalRandom.current();
        var book = BOOK + (newestBook() - random.nextInt(BOOKS));
        switch (random.nextInt(3)) {
            case 0 -> ask(book, new Guestbook.Sign(guest()));
            case 1 -> askWithRetries(book, new Guestbook.SignOnce(guest()));
            default -> askWithRetries(book, new Guestbook.Read());
        }
        LockSupport.parkNanos(random.nextLong(PAUSE_NANOS));
    }

    /** Signs a private book with a handler that takes the given time. */
    void askForWork(Duration work) {
        ask(BOOK + newestBook() + OWN + guest(), new Guestbook.SignSlowly(guest(), work));
    }

    /** All processes on a machine share the same clock. */
    private static long newestBook() {
        return System.nanoTime() / PERIOD_NANOS;
    }

    /** Whether clients have stopped starting asks to a book. */
    static boolean isOutOfUse(String book) {
        var number = book.substring(BOOK.length()).split(OWN, 2)[0];
        return Long.parseLong(number) <= newestBook() - BOOKS;
    }

    private String guest() {
        return name + "." + operations;
    }

    /** Asks, retrying until the retry timeout if this client retries. Returns whether it got a reply. */
    boolean askWithRetries(String book, Record message) {
        long begin = System.nanoTime();
        while (!ask(book, message)) {
            if (!retries || shuttingDown.getAsBoolean()) {
                return false;
            }
            if (System.nanoTime() - begin > RETRY_TIMEOUT.toNanos()) {
                NodeLog.write(GAVE_UP, book);
                return false;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return true;
    }

    /** Returns whether the ask got a reply. */
    private boolean ask(String book, Record message) {
        var operation = name + "." + ++operations;
        NodeLog.write(ASKED, operation, book, textOf(message));
        try {
            var guests = answer(book, message);
            NodeLog.write(ANSWERED, operation, String.join(" ", guests));
            return true;
        } catch (RuntimeException e) {
            NodeLog.write(FAILED, operation, e.getClass().getSimpleName(), Outcome.of(e) instanceof Outcome.Refused);
            if (!EXPECTED.contains(e.getClass()) && !shuttingDown.getAsBoolean()) {
                NodeLog.write(NodeLog.BROKEN, book + " can't be asked: " + e);
            }
            return false;
        }
    }

    private static String textOf(Record message) {
        return switch (message) {
            case Guestbook.Sign(var guest) -> SIGN + " " + guest;
            case Guestbook.SignOnce(var guest) -> SIGN_ONCE + " " + guest;
            case Guestbook.SignSlowly(var guest, var work) -> SIGN_SLOWLY + " " + guest + " " + work;
            default -> READ;
        };
    }

    private List<String> answer(String name, Record message) {
        GuestbookRef book = system.actor(name, GuestbookRef.spec().scope(ClusterScope.replicas(3)));
        return switch (message) {
            case Guestbook.Sign sign -> book.ask(sign);
            case Guestbook.SignOnce sign -> book.ask(sign);
            case Guestbook.SignSlowly sign -> book.ask(sign, RETRY_TIMEOUT);
            case Guestbook.Read read -> book.ask(read);
            default -> throw new IllegalArgumentException("not for a guestbook: " + message);
        };
    }
}
