package dev.casty.journal.tool.live;

import dev.casty.journal.tool.console.Text;
import java.util.List;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.DefaultPrettyPrinter.NopIndenter;
import tools.jackson.core.util.Separators;
import tools.jackson.core.util.Separators.Spacing;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the dashboard's responses as text that is safe to print. A missing or null field reads as empty or zero. */
final class Json {
    static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .defaultPrettyPrinter(new DefaultPrettyPrinter(Separators.createDefaultInstance()
                            .withObjectNameValueSpacing(Spacing.AFTER)
                            .withObjectEntrySpacing(Spacing.AFTER)
                            .withArrayElementSpacing(Spacing.AFTER)
                            .withObjectEmptySeparator("")
                            .withArrayEmptySeparator(""))
                    .withObjectIndenter(NopIndenter.instance())
                    .withArrayIndenter(NopIndenter.instance()))
            .build();

    private Json() {}

    static boolean has(JsonNode object, String field) {
        return !text(object, field).isEmpty();
    }

    static String text(JsonNode object, String field) {
        return Text.printable(object.path(field).asString(""));
    }

    static List<String> texts(JsonNode object, String field) {
        return object.path(field)
                .valueStream()
                .map(each -> Text.printable(each.asString("")))
                .toList();
    }

    static long number(JsonNode object, String field) {
        return object.path(field).asLong(0);
    }

    /** Returns a field's value as JSON on one line. */
    static String literal(JsonNode object, String field) {
        return Text.printable(MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(object.get(field)));
    }
}
