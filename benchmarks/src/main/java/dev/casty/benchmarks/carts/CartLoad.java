package dev.casty.benchmarks.carts;

/** The access patterns, which {@link CartTraffic} generates. */
public enum CartLoad {
    BUSY("1,000 busy carts"),
    READS("Nine reads per change"),
    NEW("A new cart per call"),
    COLD("A cart not in memory"),
    HOT("One hot cart");

    private final String title;

    CartLoad(String title) {
        this.title = title;
    }

    /** Returns the label used in result tables. */
    public String title() {
        return title;
    }
}
