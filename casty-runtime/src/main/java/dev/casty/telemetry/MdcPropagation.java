package dev.casty.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * A listener that gives each handler the logging context (SLF4J's MDC) of the message's sender, on any node. The Spring
 * Boot starter registers it. Register it before other listeners that set MDC entries, such as {@code CastyTracing}.
 *
 * <p>The entries are never written to a journal, so a delivery or a reminder loses them at a restart. Up to 4,000
 * characters of them are sent to another node, and entries that don't fit are left out. This class is thread-safe.
 *
 * @since 0.1.0
 */
public final class MdcPropagation implements MessageListener {
    private static final String HEADER = "casty-mdc";
    private static final int MAX_CHARS = 4_000;
    private static final Entries NONE = new Entries(Map.of());

    /** Shared by consecutive messages with the same entries, because each queued message retains its own. */
    private volatile Entries lastSent = NONE;

    /** A compact copy of an MDC. */
    private static final class Entries {
        private final @Nullable String[] keysAndValues;

        Entries(Map<String, String> all) {
            keysAndValues = new String[2 * all.size()];
            int next = 0;
            for (var each : all.entrySet()) {
                keysAndValues[next++] = each.getKey();
                keysAndValues[next++] = each.getValue();
            }
        }

        static Entries current() {
            var all = MDC.getCopyOfContextMap();
            return all == null || all.isEmpty() ? NONE : new Entries(all);
        }

        boolean isSameAs(Entries other) {
            return Arrays.equals(keysAndValues, other.keysAndValues);
        }

        Map<String, String> all() {
            var all = new HashMap<String, String>();
            for (int i = 0; i < keysAndValues.length; i += 2) {
                all.put(keysAndValues[i], keysAndValues[i + 1]);
            }
            return all;
        }

        void install() {
            if (keysAndValues.length == 0) {
                MDC.clear();
            } else {
                MDC.setContextMap(all());
            }
        }
    }

    /** Creates the listener. */
    public MdcPropagation() {}

    @Override
    public @Nullable Object sent(MessageInfo message) {
        var entries = Entries.current();
        if (entries == NONE) {
            return null;
        }
        var last = lastSent;
        if (entries.isSameAs(last)) {
            return last;
        }
        lastSent = entries;
        return entries;
    }

    @Override
    public Map<String, String> write(Object context) {
        var text = new StringBuilder();
        ((Entries) context).all().forEach((key, value) -> {
            var pair = value == null ? "" : URLEncoder.encode(key, UTF_8) + "=" + URLEncoder.encode(value, UTF_8) + "&";
            if (text.length() + pair.length() <= MAX_CHARS) {
                text.append(pair);
            }
        });
        return Map.of(HEADER, text.toString());
    }

    @Override
    public @Nullable Object read(Map<String, String> texts) {
        var all = new HashMap<String, String>();
        for (var pair : texts.getOrDefault(HEADER, "").split("&", -1)) {
            var parts = pair.split("=", -1);
            if (parts.length == 2) {
                all.put(URLDecoder.decode(parts[0], UTF_8), URLDecoder.decode(parts[1], UTF_8));
            }
        }
        return all.isEmpty() ? null : new Entries(all);
    }

    /** A message without entries leaves the thread's alone, as it would without this listener. */
    @Override
    public @Nullable Object begun(MessageInfo message, @Nullable Object context) {
        if (!(context instanceof Entries entries)) {
            return null;
        }
        var previous = Entries.current();
        entries.install();
        return previous;
    }

    @Override
    public void ended(MessageInfo message, @Nullable Object running, @Nullable Throwable failure) {
        if (running instanceof Entries previous) {
            previous.install();
        }
    }
}
