package dev.casty.journal.tool.live;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.casty.journal.tool.console.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A parsed JSON value. A missing field reads as null, and null as an empty string, an empty list or zero.
 *
 * @param type the value's first token
 * @param raw the text of a scalar, which is not safe to print
 */
record JsonValue(JsonToken type, String raw, List<JsonValue> items, Map<String, JsonValue> fields) {
    private static final JsonFactory FACTORY = new JsonFactory();
    private static final JsonValue NULL = new JsonValue(JsonToken.VALUE_NULL, "", List.of(), Map.of());

    static JsonValue parse(String json) throws IOException {
        try (var in = FACTORY.createParser(json)) {
            return in.nextToken() == null ? NULL : read(in);
        }
    }

    private static JsonValue read(JsonParser in) throws IOException {
        var type = in.currentToken();
        var items = new ArrayList<JsonValue>();
        var fields = new LinkedHashMap<String, JsonValue>();
        while (type == JsonToken.START_ARRAY && in.nextToken() != JsonToken.END_ARRAY) {
            items.add(read(in));
        }
        while (type == JsonToken.START_OBJECT && in.nextToken() != JsonToken.END_OBJECT) {
            var name = in.currentName();
            in.nextToken();
            fields.put(name, read(in));
        }
        return type == JsonToken.VALUE_NULL
                ? NULL
                : new JsonValue(type, type.isScalarValue() ? in.getText() : "", items, fields);
    }

    JsonValue get(String name) {
        return fields.getOrDefault(name, NULL);
    }

    boolean has(String name) {
        return !get(name).raw.isEmpty();
    }

    /** Returns a field as text that is safe to print. */
    String text(String name) {
        return Text.printable(get(name).raw);
    }

    /** Returns an array of strings as text that is safe to print. */
    List<String> texts(String name) {
        return get(name).items.stream().map(each -> Text.printable(each.raw)).toList();
    }

    long number(String name) {
        return has(name) ? Long.parseLong(get(name).raw) : 0;
    }

    /** Returns the value as JSON that is safe to print. */
    @Override
    public String toString() {
        return switch (type) {
            case START_ARRAY -> items.toString();
            case START_OBJECT ->
                fields.entrySet().stream()
                        .map(each -> Text.quoted(each.getKey()) + ": " + each.getValue())
                        .collect(Collectors.joining(", ", "{", "}"));
            case VALUE_STRING -> Text.quoted(raw);
            case VALUE_NULL -> "null";
            default -> raw;
        };
    }
}
