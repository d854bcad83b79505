package dev.casty.tests.reports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state that an account must have, independent of any release. */
record Account(
        String key,
        long cents,
        int changes,
        @Nullable String email,
        @Nullable String phone,
        Map<Field, Optional<Object>> values) {
    static Account empty(String key) {
        return new Account(key, 0, 0, null, null, Map.of());
    }

    @Nullable
    Object value(Field field) {
        return values.containsKey(field)
                ? values.get(field).orElse(null)
                : field.type().initialValue();
    }

    /** Returns the state after a release has handled a request. */
    Account after(Request request, ReleaseShape release) {
        return switch (request) {
            case Request.Pay pay ->
                new Account(
                        key,
                        cents + pay.cents(),
                        changes + 1,
                        email(pay),
                        release.has(Change.ADDS_COMPONENTS) ? phone(pay) : phone,
                        values);
            case Request.Refund refund -> new Account(key, cents - refund.cents(), changes + 1, email, phone, values);
            case Request.Verify _ -> new Account(key, cents, changes + 1, email, phone, values);
            case Request.Assign assign -> {
                var changed = new HashMap<>(values);
                changed.put(assign.field(), Optional.ofNullable(assign.value()));
                yield new Account(key, cents, changes + 1, email, phone, changed);
            }
            case Request.Close _ -> empty(key);
            // A release that doesn't know the phone number must erase it too.
            case Request.Forget forget ->
                forget.deletes() ? empty(key) : new Account(key, cents, changes + 1, null, null, values);
            case Request.Sell _ -> this;
        };
    }

    /** Returns the components of the reply to {@code Read}. */
    List<@Nullable Object> asReadBy(ReleaseShape release) {
        var state = new ArrayList<@Nullable Object>(List.of(cents / release.unit(), changes));
        state.add(email);
        if (release.has(Change.ADDS_COMPONENTS)) {
            state.add(phone);
        }
        release.fields().forEach(each -> state.add(value(each)));
        return state;
    }

    static String email(Request.Pay pay) {
        return pay.secret() + "@example.com";
    }

    /** The fee and the phone number are added together, so a payment has both or neither. */
    static @Nullable String phone(Request.Pay pay) {
        return pay.fee() == 0 ? null : "tel:" + pay.secret();
    }
}
