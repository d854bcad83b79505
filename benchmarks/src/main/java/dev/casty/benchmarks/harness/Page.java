package dev.casty.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Updates the results in {@code docs/performance.md}. The {@link Origin} and each part have a {@link PageRegion}, and
 * all other text is left unchanged. A part from another commit or machine than the rest of the page says so.
 */
record Page(Path file) {
    private static final PageRegion ORIGIN = new PageRegion("origin");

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
     * Adds any missing regions before a run. A run of the whole page also records its origin and clears old results,
     * so that they can't be attributed to the new commit if the run is interrupted.
     *
     * @throws IllegalStateException if the markers of a region are malformed. The file is then unchanged
     */
    void prepare(Collection<Part> parts, Origin origin) throws IOException {
        boolean whole = parts.containsAll(Part.ON_PAGE);
        var text = ORIGIN.addTo(Files.exists(file) ? Files.readString(file) : "# Performance\n");
        for (var part : parts) {
            var region = new PageRegion(part.id());
            text = region.addTo(text);
            text = whole ? region.fill(text, "Not measured yet.\n") : text;
        }
        Files.writeString(file, whole ? ORIGIN.fill(text, origin.markdown()) : text);
    }

    /** Writes results to the part's region. */
    void write(Part part, String markdown, Origin origin) throws IOException {
        var text = Files.readString(file);
        boolean recorded = Part.ON_PAGE.contains(part) && ORIGIN.read(text).contains(origin.conditions());
        var contents = recorded ? markdown : markdown + "\n" + origin.markdown();
        Files.writeString(file, new PageRegion(part.id()).fill(text, contents));
    }
}
