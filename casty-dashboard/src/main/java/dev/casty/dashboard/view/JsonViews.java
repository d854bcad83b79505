package dev.casty.dashboard.view;

import static dev.casty.dashboard.web.Json.array;
import static dev.casty.dashboard.web.Json.object;

import dev.casty.dashboard.web.Json;
import dev.casty.inspect.ActorSummary;
import dev.casty.inspect.PendingWork;
import dev.casty.inspect.RunningHandler;
import dev.casty.inspect.StateField;
import dev.casty.inspect.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts inspection results to the JSON structures that several views share. Actor state is plain JSON with two
 * markers: {@code {"$hidden": true}} replaces a sensitive value, and {@code "$more"} counts omitted elements.
 */
final class JsonViews {
    private static final String HIDDEN = "$hidden";
    private static final String MORE = "$more";
    /** Integers that JavaScript can represent exactly. */
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,15}");

    private JsonViews() {}

    static Map<String, @Nullable Object> of(ActorSummary actor) {
        return object(
                "path", actor.path(),
                "type", actor.type(),
                "phase", actor.phase().name().toLowerCase(Locale.ROOT),
                "waiting", actor.waiting(),
                "message", actor.message(),
                "children", actor.hasChildren());
    }

    static Map<String, @Nullable Object> of(RunningHandler handler) {
        var wait = handler.waitsFor();
        return object(
                "path", handler.path(),
                "type", handler.type(),
                "message", handler.message(),
                "time", handler.time(),
                "waitsFor",
                        wait == null
                                ? null
                                : object("path", wait.asked(), "message", wait.message(), "circle", wait.inCircle()));
    }

    static Map<String, @Nullable Object> of(PendingWork pending) {
        return object(
                "reminders", array(pending.reminders(), JsonViews::of),
                "deliveries", array(pending.deliveries(), JsonViews::of),
                "refused", array(pending.refused(), JsonViews::of),
                "omitted", pending.omitted());
    }

    private static Map<String, @Nullable Object> of(PendingWork.Reminder reminder) {
        return object(
                "name", reminder.name(),
                "message", reminder.message(),
                "due", reminder.due(),
                "interval", reminder.interval());
    }

    private static Map<String, @Nullable Object> of(PendingWork.Delivery delivery) {
        return object(
                "id", delivery.id(),
                "receiver", delivery.receiver(),
                "message", delivery.message(),
                "reason", delivery.reason());
    }

    static Map<String, @Nullable Object> of(StateField field) {
        return object("name", field.name(), "type", field.type(), "value", of(field.value()));
    }

    static @Nullable Object of(Value value) {
        return switch (value) {
            case Value.Text(var text, int omitted) -> omitted == 0 ? text : text + "... " + omitted + " more chars";
            case Value.Literal(var text) -> literal(text);
            case Value.Hidden _ -> object(HIDDEN, true);
            case Value.Items(var values, long omitted) -> items(values, omitted);
            case Value.Entries(var entries, long omitted) -> {
                var all = new LinkedHashMap<String, @Nullable Object>();
                entries.forEach(each -> all.put(key(each.key()), of(each.value())));
                if (omitted > 0) {
                    all.put(MORE, omitted);
                }
                yield all;
            }
        };
    }

    private static List<@Nullable Object> items(List<Value> values, long omitted) {
        var all = new ArrayList<@Nullable Object>();
        values.forEach(each -> all.add(of(each)));
        if (omitted > 0) {
            all.add(object(MORE, omitted));
        }
        return all;
    }

    private static String key(Value key) {
        return key instanceof Value.Text(var text, int _) ? text : Json.write(of(key));
    }

    private static @Nullable Object literal(String text) {
        return switch (text) {
            case "null" -> null;
            case "true" -> true;
            case "false" -> false;
            default -> NUMBER.matcher(text).matches() ? (Object) Long.valueOf(text) : text;
        };
    }
}
