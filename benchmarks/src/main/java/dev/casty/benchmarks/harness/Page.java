package dev.casty.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Updates the results in {@code docs/performance.md}. Each part of the benchmarks has a {@link PageRegion} on the page. A
 * run replaces the contents of the places for the parts it measured, and leaves all other text unchanged.
 */
record Page(Path file) {
    /** Returns the page of the checkout that contains the working directory, or null if there is none. */
    static @Nullable Path inCheckout() {
        for (var folder = Path.of("").toAbsolutePath(); folder != null; folder = folder.getParent()) {
            var page = folder.resolve("docs/performance.md");
            if (Files.exists(page)) {
                return page;
            }
        }
        return null;
    }

    /**
     * Checks that each part has a region on the page, so that a long run does not fail at the end. Creates a missing
     * page.
     *
     * @throws IllegalStateException if a part does not have exactly one region
     */
    void check(Collection<Part> parts) throws IOException {
        if (!Files.exists(file)) {
            Files.writeString(
                    file,
                    parts.stream()
                            .map(part -> new PageRegion(part).empty())
                            .collect(Collectors.joining("\n", "# Performance\n\n", "")));
        }
        for (var part : parts) {
            filled(part, "");
        }
    }

    /** Writes results to the part's region. If the region is missing, the file is left unchanged. */
    void write(Part part, String markdown) throws IOException {
        Files.writeString(file, filled(part, markdown));
    }

    private String filled(Part part, String markdown) throws IOException {
        try {
            return new PageRegion(part).fill(Files.readString(file), markdown);
        } catch (IllegalStateException e) {
            throw new IllegalStateException(file + ": " + e.getMessage(), e);
        }
    }
}
