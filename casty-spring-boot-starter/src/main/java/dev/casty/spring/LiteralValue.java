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

    /** Returns empty if the value is null or has no flaw. */
    static Optional<LiteralValue> flawed(String property, @Nullable Object value) {
        return Optional.ofNullable(value)
                .map(Object::toString)
                .flatMap(text -> flawOf(text).map(flaw -> new LiteralValue(property, text, flaw)));
    }

    static Optional<String> flawOf(String value) {
        if (value.matches("(?s).*\\$\\{.*}.*")) {
            return Optional.of("a placeholder that can't be resolved");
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

    InvalidConfigurationPropertyValueException failure() {
        return new InvalidConfigurationPropertyValueException(
                property, value, "The value has " + flaw + ", and would be taken literally. Correct it");
    }

    /** Warns instead of failing. */
    void tolerate(String reasonToKeepIt) {
        LOG.warn("The value of {} has {}, and is taken literally: [{}]. {}", property, flaw, value, reasonToKeepIt);
    }
}
