package dev.casty.tests.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An event that the log must contain.
 *
 * @param type the simple name of its class
 */
record Event(
        String type,
        String key,
        int cents,
        int fee,
        @Nullable String email,
        @Nullable String phone) {
    static final String PAID = "Paid";
    static final String REFUNDED = "Refunded";
    static final String CLOSED = "Closed";
    static final String SOLD = "Sold";

    /** Returns the event that a release emits for a request to an account in this state. */
    static Optional<Event> of(Request request, Account before, ReleaseShape release) {
        var key = request.key();
        return Optional.ofNullable(
                switch (request) {
                    case Request.Pay pay ->
                        release.has(Change.ADDS_COMPONENTS)
                                ? new Event(PAID, key, pay.cents(), pay.fee(), Account.email(pay), Account.phone(pay))
                                : new Event(PAID, key, pay.cents(), 0, Account.email(pay), null);
                    case Request.Refund refund -> new Event(REFUNDED, key, refund.cents(), 0, before.email(), null);
                    case Request.Verify _ -> new Event("Verified", key, 0, 0, null, null);
                    case Request.Close _ -> new Event(CLOSED, key, 0, 0, null, null);
                    case Request.Sell sell -> new Event(SOLD, key, sell.cents(), 0, null, null);
                    case Request.Assign _ -> null;
                    case Request.Forget _ -> null;
                });
    }

    boolean isOfAccount(String account) {
        return key.equals(account) && !type.equals(SOLD);
    }

    Event erased() {
        return new Event(type, key, cents, fee, null, null);
    }

    /** Returns its type, followed by the components that a release knows. */
    List<@Nullable Object> asReadBy(ReleaseShape release) {
        var parts = new ArrayList<@Nullable Object>(List.of(type));
        if (type.equals(PAID) || type.equals(REFUNDED)) {
            parts.add(cents);
            parts.add(email);
        }
        if (type.equals(PAID) && release.has(Change.ADDS_COMPONENTS)) {
            parts.add(fee);
            parts.add(phone);
        }
        return parts;
    }
}
