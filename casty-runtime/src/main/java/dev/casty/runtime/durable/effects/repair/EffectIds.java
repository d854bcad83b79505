package dev.casty.runtime.durable.effects.repair;

import dev.casty.runtime.durable.parts.Reminder;
import dev.casty.runtime.durable.parts.Reminders;
import dev.casty.runtime.durable.parts.RequestTable;
import java.util.List;

/** The ids of effects other than deliveries. The suffixes follow a delivery id, as in the keys of failure histories. */
public final class EffectIds {
    static final String REPLY = " reply";
    static final String RESULT = " result";
    static final String STASHED = " stashed";
    static final String WITHDRAWAL = " withdrawal";
    static final String DEFERRED = " deferred";
    static final String CLEANUP = "cleanup";

    private EffectIds() {}

    /** Includes the due time, so that a repeated repair can't affect the next tick. */
    static String of(Reminder reminder) {
        return reminder.name() + "@" + reminder.dueMillis();
    }

    /** Returns the id under which the receiver of a call lists a deferred reply that the caller has yet to fetch. */
    public static String ofDeferredReply(RequestTable.Request call) {
        return call.key().substring(RequestTable.CALL.length()) + DEFERRED;
    }

    public static boolean isReminder(String id) {
        return id.indexOf('@') >= 0;
    }

    /** Returns the name of a reminder, or the delivery id of any other effect. */
    public static String base(String id) {
        int end = isReminder(id) ? id.lastIndexOf('@') : id.indexOf(' ');
        return end < 0 ? id : id.substring(0, end);
    }

    /** Returns the keys under which the failures of an effect may be tracked. */
    public static List<String> failureKeys(String id) {
        if (isReminder(id)) {
            return List.of(Reminders.failureKey(base(id)));
        }
        return id.endsWith(RESULT) || id.endsWith(DEFERRED) || id.endsWith(STASHED)
                ? List.of(id)
                : List.of(base(id), base(id) + REPLY);
    }
}
