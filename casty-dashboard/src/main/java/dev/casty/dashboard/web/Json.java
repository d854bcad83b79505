package dev.casty.dashboard.web;

import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Serializes nested maps, collections and scalar values as JSON, and parses request bodies. */
public final class Json {
    private static final JsonFactory FACTORY = new JsonFactory();
    /** JavaScript's {@code Number.MAX_SAFE_INTEGER}. Larger values are written as strings. */
    private static final long MAX_SAFE_INTEGER = (1L << 53) - 1;

    private Json() {}

    /** Creates an ordered map from alternating names and values. */
    public static Map<String, @Nullable Object> object(@Nullable Object... namesAndValues) {
        var object = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return object;
    }

    /** Returns a JSON array with the converted elements. */
    public static <T> List<Object> array(Collection<T> elements, Function<T, Object> converter) {
        return elements.stream().map(converter).toList();
    }

    /** Returns a constant's name in lower case with hyphens, as in {@code dead-letter}. */
    public static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Parses an object whose values are all scalars. */
    static Map<String, String> readFlatObject(byte[] body) {
        var expected = "the body must be a JSON object of strings, numbers and booleans, without duplicate names";
        try (var in = FACTORY.createParser(ObjectReadContext.empty(), body)) {
            var fields = new LinkedHashMap<String, String>();
            boolean isValid = in.nextToken() == JsonToken.START_OBJECT;
            while (isValid && in.nextToken() == JsonToken.PROPERTY_NAME) {
                var value = in.nextToken();
                isValid = value.isScalarValue()
                        && value != JsonToken.VALUE_NULL
                        && fields.put(in.currentName(), in.getString()) == null;
            }
            if (!isValid || in.nextToken() != null) {
                throw new IllegalArgumentException(expected);
            }
            return fields;
        } catch (JacksonException e) {
            throw new IllegalArgumentException(expected, e);
        }
    }

    /** Returns the JSON for a value. Durations and instants are written as milliseconds. */
    public static String write(@Nullable Object value) {
        var text = new StringWriter();
        try (var out = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            write(value, out);
        }
        return text.toString();
    }

    private static void write(@Nullable Object value, JsonGenerator out) {
        switch (value) {
            case null -> out.writeNull();
            case Map<?, ?> map -> {
                out.writeStartObject();
                for (var each : map.entrySet()) {
                    out.writeName(String.valueOf(each.getKey()));
                    write(each.getValue(), out);
                }
                out.writeEndObject();
            }
            case Collection<?> all -> {
                out.writeStartArray();
                for (var each : all) {
                    write(each, out);
                }
                out.writeEndArray();
            }
            case Boolean flag -> out.writeBoolean(flag);
            case Integer number -> out.writeNumber(number);
            case Long number when Math.abs(number) <= MAX_SAFE_INTEGER -> out.writeNumber(number);
            case Double number when Double.isFinite(number) -> out.writeNumber(number);
            case Duration time -> out.writeNumber(time.toMillis());
            case Instant time -> out.writeNumber(time.toEpochMilli());
            default -> out.writeString(String.valueOf(value));
        }
    }
}
