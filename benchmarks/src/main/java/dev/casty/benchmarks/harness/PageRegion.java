package dev.casty.benchmarks.harness;

/**
 * A region of the results page, delimited by two marker comments that each occur once. It contains only generated text,
 * so replacing it loses neither other text nor another part's results. All methods throw an
 * {@link IllegalStateException} if the markers are malformed.
 */
record PageRegion(String id) {
    /** Returns the contents of this region. */
    String read(String page) {
        int start = indexOfOnly(page, startMarker()) + startMarker().length();
        int end = indexOfOnly(page, endMarker());
        if (end < start) {
            throw new IllegalStateException("the region '" + id + "' must start before it ends");
        }
        var contents = page.substring(start, end);
        if (contents.contains("<!--")) {
            throw new IllegalStateException("the region '" + id + "' must not contain another comment");
        }
        return contents;
    }

    /** Returns the page with the contents of this region replaced. */
    String fill(String page, String markdown) {
        return page.replace(startMarker() + read(page), startMarker() + markdown);
    }

    /** Returns the page with this region appended, unless it already has it. */
    String addTo(String page) {
        if (page.contains(startMarker()) || page.contains(endMarker())) {
            read(page);
            return page;
        }
        return page + "\n" + startMarker() + endMarker();
    }

    private String startMarker() {
        return "<!-- measured: " + id + " -->\n";
    }

    private String endMarker() {
        return "<!-- end of " + id + " -->\n";
    }

    private static int indexOfOnly(String page, String line) {
        int index = page.indexOf(line);
        if (index < 0 || page.indexOf(line, index + 1) >= 0) {
            throw new IllegalStateException("the page must contain '" + line.strip() + "' exactly once");
        }
        return index;
    }
}
