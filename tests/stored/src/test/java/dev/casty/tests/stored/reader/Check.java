package dev.casty.tests.stored.reader;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;

/** Assertions that print their failures and let the program continue. Thread-safe. */
public final class Check {
    public static final String PATIENCE_PROPERTY = "casty.stored.patience";

    /** How long anything may take on a busy machine. */
    public static final Duration PATIENCE = Duration.ofSeconds(Long.getLong(PATIENCE_PROPERTY, 180));

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final AtomicBoolean FAILED = new AtomicBoolean();
    private static final ScopedValue<String> PART = ScopedValue.newInstance();

    private Check() {}

    @FunctionalInterface
    public interface Attempt {
        void run() throws Exception;
    }

    public static void that(String what, boolean holds) {
        if (!holds) {
            FAILED.set(true);
            System.out.println("FAILED " + PART.orElse("") + ": " + what);
        }
    }

    public static void equal(String what, Object expected, Object found) {
        that(difference(what, expected, found), Objects.equals(expected, found));
    }

    /** Polls until the value is as expected. A timeout ends the part, whose other checks would only time out too. */
    public static void soon(String what, Object expected, Callable<?> poll) throws Exception {
        patiently(() -> {
            var found = poll.call();
            if (!Objects.equals(expected, found)) {
                throw new IllegalStateException(difference(what, expected, found));
            }
            return found;
        });
    }

    /** Repeats an idempotent operation until it has an answer, as a client must while a cluster recovers. */
    public static <T> T patiently(Callable<T> attempt) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return attempt.call();
            } catch (RuntimeException e) {
                if (System.nanoTime() - end > 0) {
                    throw e;
                }
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }

    /** Expects an exception of this class, directly or as a cause. */
    public static void fails(String what, Class<? extends Exception> with, Attempt attempt) {
        fails(what, with, "", attempt);
    }

    /** Expects an exception of this class whose description contains the text, directly or as a cause. */
    public static void fails(String what, Class<? extends Exception> with, String text, Attempt attempt) {
        try {
            attempt.run();
            that(difference(what, with.getSimpleName(), "no failure"), false);
        } catch (Exception thrown) {
            Throwable cause = thrown;
            while (cause != null && !(with.isInstance(cause) && cause.toString().contains(text))) {
                cause = cause.getCause();
            }
            that(difference(what, with.getSimpleName() + " " + text, thrown), cause != null);
        }
    }

    /** Runs checks under a name, which is added to that of the enclosing part. An exception fails only this part. */
    public static void part(String name, Attempt part) {
        ScopedValue.where(PART, (PART.orElse("") + " " + name).strip()).run(() -> {
            long start = System.nanoTime();
            try {
                part.run();
            } catch (Exception | Error e) {
                that("ended with " + e, false);
                e.printStackTrace();
            }
            System.out.printf("%s: %d ms%n", PART.get(), (System.nanoTime() - start) / 1_000_000);
        });
    }

    /** Ends the process like a kill, without closing its systems. The status is 1 if a check has failed. */
    public static void halt() {
        System.out.flush();
        Runtime.getRuntime().halt(FAILED.get() ? 1 : 0);
    }

    private static String difference(String what, Object expected, Object found) {
        return what + ": expected " + expected + ", found " + found;
    }
}
