package dev.casty.tests.reports;

import org.jspecify.annotations.Nullable;

/** A request to an account or a till. */
sealed interface Request {
    String key();

    /** Pays whole euros, and stores personal data that contains {@code secret}. */
    record Pay(String key, int cents, int fee, String secret) implements Request {}

    record Refund(String key, int cents) implements Request {}

    /** Emits an event without an amount. */
    record Verify(String key) implements Request {}

    record Assign(String key, Field field, @Nullable Object value) implements Request {
        @Override
        public String toString() {
            return "Assign[key=" + key + ", " + field.name() + "=" + Violation.brief(value) + "]";
        }
    }

    /** Deletes the account's state. */
    record Close(String key) implements Request {}

    /** Erases the account's personal data. */
    record Forget(String key, boolean deletes) implements Request {}

    /** Goes to a till. */
    record Sell(String key, int cents) implements Request {}
}
