package dev.casty.testkit.trace;

import static java.util.stream.Collectors.joining;

import dev.casty.inspect.Value;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.durable.inspection.StateDisplay;
import dev.casty.spi.ActorType;
import dev.casty.spi.MessageCodecs;
import dev.casty.spi.Operation;
import dev.casty.telemetry.ActorInfo;
import dev.casty.testkit.lookup.ActorTypeLookup;
import dev.casty.testkit.lookup.MessageNames;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Formats messages and replies without their {@code @Sensitive} values.
 *
 * <p>A secret can't be reliably cut out of the result of {@code toString()}, since it may contain commas or be printed
 * under another name. A value with a secret is therefore formatted from its serialized form, as in the inspector. If it
 * has none, only its class is shown. All other values use {@code toString()}.
 */
public final class Redaction {
    private static final String HIDDEN = "...";

    /** Matches {@code name=} for every name that is sensitive in some actor. */
    private static final Pattern ANY_SENSITIVE_NAME = Pattern.compile(ActorTypeLookup.all().stream()
            .flatMap(type -> type.sensitive().stream())
            .distinct()
            .map(name -> "|" + Pattern.quote(name))
            .collect(joining("", "\\b(?:(?!)", ")=")));

    private static final ClassValue<List<ActorType<?, ?>>> RECEIVERS = new ClassValue<>() {
        @Override
        protected List<ActorType<?, ?>> computeValue(Class<?> message) {
            return ActorTypeLookup.all().stream()
                    .filter(type -> type.messages().indexOf(message) >= 0)
                    .toList();
        }
    };

    private Redaction() {}

    /** Formats a message whose receiver is unknown. */
    public static String message(Object message) {
        return format(message, message, false, RECEIVERS.get(message.getClass()));
    }

    static String message(Object message, ActorInfo receiver) {
        return format(message, message, false, typesOf(receiver, message));
    }

    static String reply(Object reply, Object request, ActorInfo receiver) {
        return format(reply, request, true, typesOf(receiver, request));
    }

    private static List<ActorType<?, ?>> typesOf(ActorInfo receiver, Object message) {
        return receiver instanceof HostedActor actor ? List.of(actor.actorType()) : RECEIVERS.get(message.getClass());
    }

    private static String format(Object value, Object request, boolean isReply, List<ActorType<?, ?>> types) {
        boolean isEncodable = false;
        for (var type : types) {
            int number = type.messages().indexOf(request.getClass());
            if (number >= 0 && hasCodecs(type)) {
                var redacted = redacted(value, type, number, isReply);
                if (redacted.isPresent()) {
                    return redacted.get() instanceof Value.Entries components
                            ? withName(value, contents(components))
                            : text(redacted.get());
                }
                isEncodable |= type.codecs().isEncodable(number);
            }
        }
        if (SensitiveTypes.mayOccurIn(value)) {
            return withName(value, HIDDEN);
        }
        return isEncodable ? ownText(value) : cutAtSensitiveName(ownText(value));
    }

    /** Follows the {@code toString()} of an operation or a record. */
    private static String withName(Object value, String contents) {
        return MessageNames.of(value) + (value instanceof Operation<?> ? "(" + contents + ")" : "[" + contents + "]");
    }

    private static boolean hasCodecs(ActorType<?, ?> type) {
        return type.codecs() != MessageCodecs.NONE;
    }

    /** Returns the serialized form if it has a sensitive component. */
    private static Optional<Value> redacted(Object value, ActorType<?, ?> type, int number, boolean isReply) {
        if (type.sensitive().isEmpty()) {
            return Optional.empty();
        }
        var codecs = type.codecs();
        var codec = isReply ? codecs.reply(number) : codecs.message(number);
        var signature = isReply ? codecs.replySignature(number) : codecs.signature(number);
        return Optional.of(StateDisplay.valueOf(signature, type.sensitive(), out -> codec.write(out, value)))
                .filter(Redaction::hasHidden);
    }

    private static boolean hasHidden(Value value) {
        return switch (value) {
            case Value.Items items -> items.values().stream().anyMatch(Redaction::hasHidden);
            case Value.Entries map ->
                map.entries().stream().anyMatch(each -> hasHidden(each.key()) || hasHidden(each.value()));
            default -> value instanceof Value.Hidden;
        };
    }

    private static String text(Value value) {
        return switch (value) {
            case Value.Hidden _ -> HIDDEN;
            case Value.Literal literal -> literal.text();
            case Value.Text string -> string.text() + (string.omitted() > 0 ? "..." : "");
            case Value.Items items -> "[" + list(items.values().stream().map(Redaction::text), items.omitted()) + "]";
            case Value.Entries map -> "[" + contents(map) + "]";
        };
    }

    private static String contents(Value.Entries map) {
        return list(map.entries().stream().map(each -> text(each.key()) + "=" + text(each.value())), map.omitted());
    }

    private static String list(Stream<String> elements, long omitted) {
        return elements.collect(joining(", ", "", omitted > 0 ? ", and " + omitted + " more" : ""));
    }

    /** The default {@code toString()} is replaced, because its hash code differs between runs. */
    private static String ownText(Object value) {
        var type = value.getClass();
        try {
            var text = Objects.requireNonNullElse(value.toString(), "null");
            return text.startsWith(type.getName() + "@") ? type.getSimpleName() : text;
        } catch (RuntimeException _) {
            return MessageNames.of(value);
        }
    }

    /** A field of an open type, such as {@code Object}, may hold a sensitive record that no declaration reveals. */
    private static String cutAtSensitiveName(String text) {
        var matcher = ANY_SENSITIVE_NAME.matcher(text);
        return matcher.find() ? text.substring(0, matcher.end()) + HIDDEN : text;
    }
}
