package dev.casty.tests.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.depth.Depth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A folder of {@code releases}: the data that a release has stored, and the program that checks it.
 *
 * @param passes what the program does with the data, each in a process of its own
 */
record Release(String commit, String mainClass, List<String> passes) {
    static final List<Release> ALL = List.of(
            new Release("4589e09d", "market.Stored", List.of("read", "reread")),
            new Release("8f712c37", "bank.Stored", List.of("read", "reread")),
            new Release("264ef35a", "bank.Stored", List.of("read", "reread")),
            new Release("4e69c452", "shop.Stored", List.of("read", "reread")),
            new Release("5c442b65", "shop.Stored", List.of("read")),
            new Release("1fafc9e", "shop.Stored", List.of("read")),
            new Release("50145d3", "reader.Stored", List.of("read")));

    static Release of(String commit) {
        return ALL.stream()
                .filter(each -> each.commit.equals(commit))
                .findFirst()
                .orElseThrow();
    }

    /** Skips the test unless this is the last release, or has its turn in this build. */
    void assumeTurn() {
        assumeTrue(equals(ALL.getFirst()) || Depth.hasTurn(commit), "rotating: another seed offset runs it");
    }

    Path folder() {
        return Path.of("releases", commit).toAbsolutePath();
    }

    Path data() {
        return folder().resolve("data");
    }

    /** Returns the names of the data files that have this extension, without it. */
    List<String> names(String extension) throws IOException {
        try (var files = Files.list(data())) {
            return files.map(each -> each.getFileName().toString())
                    .filter(each -> each.endsWith(extension))
                    .map(each -> each.substring(0, each.length() - extension.length()))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the sources in these folders by their paths. A later folder replaces the files of an earlier one. */
    Map<String, String> sources(String... folders) throws IOException {
        var sources = new TreeMap<String, String>();
        for (var root : Stream.of(folders).map(folder()::resolve).toList()) {
            try (var files = Files.walk(root)) {
                for (var each : files.filter(Files::isRegularFile).toList()) {
                    sources.put(root.relativize(each).toString(), Files.readString(each));
                }
            }
        }
        assertThat(sources).isNotEmpty();
        return sources;
    }

    @Override
    public String toString() {
        return commit;
    }
}
