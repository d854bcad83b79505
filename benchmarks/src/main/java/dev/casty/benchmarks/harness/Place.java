package dev.casty.benchmarks.harness;

/**
 * The region of the results page that belongs to one part, delimited by two marker comments that each occur once. The
 * region contains only generated text, so replacing it loses neither other text nor another part's results.
 */
record Place(Part part) {
    private static final String COMMENT = "<!--";

    /** Returns the page with the contents of this region replaced. */
    String fill(String page, String markdown) {
        int begin = only(page, begin()) + begin().length();
        int end = only(page, end());
        if (end < begin) {
            throw new IllegalStateException("'%s' comes before '%s'".formatted(end().strip(), begin().strip()));
        }
        if (page.substring(begin, end).contains(COMMENT)) {
            throw new IllegalStateException(
                    "between '%s' and '%s' is another comment: the figures of another part would be lost"
                            .formatted(begin().strip(), end().strip()));
        }
        return page.substring(0, begin) + markdown + page.substring(end);
    }

    /** Returns the markers with nothing between them, for a new page. */
    String empty() {
        return begin() + end();
    }

    private String begin() {
        return "<!-- measured: " + part.id() + " -->\n";
    }

    private String end() {
        return "<!-- end of " + part.id() + " -->\n";
    }

    private static int only(String page, String line) {
        int index = page.indexOf(line);
        if (index < 0 || page.indexOf(line, index + 1) >= 0) {
            throw new IllegalStateException(
                    "the line '%s' is there %s, not once".formatted(line.strip(), index < 0 ? "not at all" : "twice"));
        }
        return index;
    }
}
