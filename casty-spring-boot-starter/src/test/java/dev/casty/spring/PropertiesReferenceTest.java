package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** Compares the reference of Spring properties with {@link CastyProperties}. */
class PropertiesReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/spring-properties.md");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(casty\\.[^`]+)` \\| ([^|]*) \\|");

    @Test
    void everyPropertyHasARow() throws IOException {
        var declared = declared("casty", CastyProperties.class).keySet();

        assertThat(documented().keySet()).as("the rows of %s", PAGE).hasSameElementsAs(declared);
    }

    @Test
    void everyDeclaredDefaultIsTheDocumentedOne() throws IOException {
        var declared = declared("casty", CastyProperties.class);

        assertThat(documented())
                .isNotEmpty()
                .allSatisfy((name, cell) -> declared.getOrDefault(name, Optional.empty())
                        .ifPresent(value -> assertThat(cell).as(name).isEqualTo("`" + value + "`")));
    }

    /** Returns the default column by property name. */
    private static Map<String, String> documented() throws IOException {
        var defaults = new TreeMap<String, String>();
        ROW.matcher(Files.readString(PAGE)).results().forEach(row -> defaults.put(row.group(1), row.group(2)));
        return defaults;
    }

    /** Returns the properties of a record and its nested records, each with its {@code @DefaultValue}. */
    private static Map<String, Optional<String>> declared(String prefix, Class<?> record) {
        var defaults = new TreeMap<String, Optional<String>>();
        var components = record.getRecordComponents();
        var parameters = record.getDeclaredConstructors()[0].getParameters();
        for (int i = 0; i < components.length; i++) {
            var name = prefix + "." + DataObjectPropertyName.toDashedForm(components[i].getName());
            if (components[i].getType().isRecord()) {
                defaults.putAll(declared(name, components[i].getType()));
            } else {
                defaults.put(
                        name,
                        Optional.ofNullable(parameters[i].getAnnotation(DefaultValue.class))
                                .map(annotation -> String.join(",", annotation.value()))
                                .filter(text -> !text.isEmpty()));
            }
        }
        return defaults;
    }
}
