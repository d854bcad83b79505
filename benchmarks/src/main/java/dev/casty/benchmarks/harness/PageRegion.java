package dev.casty.benchmarks.harness;

/**
 * The region of the results page that belongs to one part, delimited by two marker comments that each occur once. The
 * region contains only generated text, so replacing it loses neither other text nor another part's results.
 */
record PageRegion(Part part) {
    private static final String COMMENT = "<!--";

    /** Returns the page with the contents of this region replaced. */
    String fill(String page, String markdown) {
        int start = indexOfOnly(page, startMarker()) + startMarker().length();
        int end = indexOfOnly(page, endMarker());
        if (end < start) {
            throw new IllegalStateException("'%s' comes before '%s'"
                    .formatted(endMarker().strip(), startMarker().strip()));
        }
        if (page.substring(start, end).contains(COMMENT)) {
            throw new IllegalStateException(
                    "between '%s' and '%s' is another comment: the figures of another part would be lost"
                            .formatted(startMarker().strip(), endMarker().strip()));
        }
        return page.substring(0, start) + markdown + page.substring(end);
    }

    /** Returns the markers with nothing between them, for a new page. */
    String empty() {
        return startMarker() + endMarker();
    }

    private String startMarker() {
        return "<!-- measured: " + part.id() + " -->\n";
    }

    private String endMarker() {
        return "<!-- end of " + part.id() + " -->\n";
    }

    private static int indexOfOnly(String page, String line) {
        int index = page.indexOf(line);
        if (index < 0 || page.indexOf(line, index + 1) >= 0) {
            throw new IllegalStateException(
                    "the line '%s' is there %s, not once".formatted(line.strip(), index < 0 ? "not at all" : "twice"));
        }
        return index;
    }
}
