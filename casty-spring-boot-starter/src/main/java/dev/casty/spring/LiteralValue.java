package dev.casty.spring;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * A property's value that Spring has bound literally, although that was hardly meant. Its messages contain the value, so it
 * must not be a secret.
 *
 * @param flaw completes "the value has"
 */
record LiteralValue(String property, String value, String flaw) {
    private static final Logger LOG = LoggerFactory.getLogger(LiteralValue.class);
    private static final String PLACEHOLDER = "a placeholder that can't be resolved";

    /** Returns empty if the value is null or has no flaw. */
    static Optional<LiteralValue> flawed(String property, @Nullable Object value) {
        return Optional.ofNullable(value)
                .map(Object::toString)
                .flatMap(text -> flawOf(text).map(flaw -> new LiteralValue(property, text, flaw)));
    }

    static Optional<String> flawOf(String value) {
        if (value.matches("(?s).*\\$\\{.*}.*")) {
            return Optional.of(PLACEHOLDER);
        } else if (!value.equals(value.strip())) {
            return Optional.of("leading or trailing whitespace");
        }
        return value.matches("(?s)[\"'].*|.*[\"']") ? Optional.of("quotes around it") : Optional.empty();
    }

    /** Throws if the value has a flaw. */
    static void reject(String property, @Nullable Object value) {
        var flawed = flawed(property, value);
        if (flawed.isPresent()) {
            throw flawed.get().failure();
        }
    }

    /** Throws if the value has an unresolved placeholder, and warns about quotes and whitespace. */
    static void rejectPlaceholder(String property, @Nullable Object value) {
        flawed(property, value).ifPresent(each -> {
            if (each.hasPlaceholder()) {
                throw each.failure();
            }
            each.tolerate("Correct it");
        });
    }

    /** Returns a value without the quotes and whitespace around it. */
    static String stripped(String value) {
        return value.replaceAll("^[\\p{javaWhitespace}\"']+|[\\p{javaWhitespace}\"']+$", "");
    }

    /** If so, the intended value is unknown, and nothing can show that the literal one is harmless. */
    boolean hasPlaceholder() {
        return flaw.equals(PLACEHOLDER);
    }

    InvalidConfigurationPropertyValueException failure() {
        return new InvalidConfigurationPropertyValueException(
                property, value, "The value has " + flaw + ", and would be taken literally. Correct it");
    }

    /** Warns instead of failing. */
    void tolerate(String reasonToKeepIt) {
        LOG.warn("The value of {} has {}, and is taken literally: [{}]. {}", property, flaw, value, reasonToKeepIt);
    }
}
