package dev.casty.tests.deployments;

import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The place in which all releases of a run keep their data. */
sealed interface Storage {
    Journal journal();

    /** Returns the generated strings that are anywhere in the stored bytes. */
    Set<String> dump();

    private static void scan(byte @Nullable [] bytes, Set<String> found) {
        if (bytes != null) {
            Values.STRING
                    .matcher(new String(bytes, StandardCharsets.ISO_8859_1))
                    .results()
                    .forEach(each -> found.add(each.group()));
        }
    }

    record Database(TestSchema schema) implements Storage {
        @Override
        public Journal journal() {
            return schema.journal();
        }

        @Override
        public Set<String> dump() {
            var found = new HashSet<String>();
            try (var connection = schema.connect();
                    var statement = connection.createStatement()) {
                for (var table :
                        schema.strings("SELECT tablename FROM pg_tables WHERE schemaname = current_schema()")) {
                    try (var rows = statement.executeQuery("SELECT * FROM \"" + table + "\"")) {
                        while (rows.next()) {
                            for (int column = rows.getMetaData().getColumnCount(); column > 0; column--) {
                                scan(rows.getBytes(column), found);
                            }
                        }
                    }
                }
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
            return found;
        }
    }

    record Folder(Path path) implements Storage {
        @Override
        public Journal journal() {
            return FileJournal.at(path);
        }

        @Override
        public Set<String> dump() {
            var found = new HashSet<String>();
            try (var files = Files.walk(path)) {
                for (var each : files.filter(Files::isRegularFile).toList()) {
                    scan(Files.readAllBytes(each), found);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return found;
        }
    }
}
