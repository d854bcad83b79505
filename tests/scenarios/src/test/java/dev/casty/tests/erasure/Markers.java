package dev.casty.tests.erasure;

import dev.casty.journal.Journal;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Searches storage for the name that the tests erase. */
final class Markers {
    static final String NAME = "Xanthippe";

    private Markers() {}

    static boolean isIn(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1).contains(NAME);
    }

    /** Returns the keys whose entries contain the name. */
    static List<String> in(Journal journal) {
        try (var open = journal.open()) {
            return open.keys().stream()
                    .filter(key -> open.read(key).entries().stream().anyMatch(each -> isIn(each.payload())))
                    .toList();
        }
    }

    /** Returns the files that contain the name. */
    static List<Path> in(Path folder) throws IOException {
        var found = new ArrayList<Path>();
        try (var files = Files.walk(folder)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                if (isIn(Files.readAllBytes(file))) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    /** Returns the tables that contain the name, as text or in a binary column. */
    static List<String> in(TestSchema schema) {
        var hex = HexFormat.of().formatHex(NAME.getBytes(StandardCharsets.UTF_8));
        return schema.strings("SELECT tablename FROM pg_tables WHERE schemaname = current_schema()").stream()
                .filter(table -> !schema.strings(
                                "SELECT 1 FROM \"" + table + "\" t WHERE t::text ~ '" + NAME + "|" + hex + "' LIMIT 1")
                        .isEmpty())
                .toList();
    }
}
