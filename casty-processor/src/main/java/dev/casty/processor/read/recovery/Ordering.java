package dev.casty.processor.read.recovery;

import dev.casty.processor.read.flow.Site;
import java.util.List;
import java.util.regex.Pattern;

/**
 * How the collection that a site creates arranges its elements.
 *
 * @param isCustom whether it is in access order, or has methods of its own, as one that evicts entries does
 * @param comparator the source of a sorted collection's comparator; empty for natural order
 */
record Ordering(String collectionClass, boolean isCustom, String comparator) {
    private static final Pattern SORTED = Pattern.compile("(Tree|Enum|ConcurrentSkipList)(Map|Set)|PriorityQueue");

    /** Tells a comparator from the other arguments of a constructor, which are a capacity or a collection to copy. */
    private static final Pattern COMPARATOR =
            Pattern.compile("(?i:.*(compar|->|::|order\\b|\\bby).*)|[A-Z][A-Z_]*(?<!SIZE|CAPACITY)");

    static Ordering of(Site site) {
        var arguments = site.code().splitAtCommas();
        var last =
                arguments.isEmpty() ? "" : String.join(" ", arguments.getLast().list());
        boolean hasComparator = SORTED.matcher(site.className()).matches()
                && COMPARATOR.matcher(last).matches()
                && !last.endsWith("naturalOrder ( )")
                && !site.className().startsWith("Enum");
        return new Ordering(
                site.className(),
                site.overridesMethods() || (arguments.size() == 3 && last.equals("true")),
                hasComparator
                        ? last.replaceFirst("^(.* )?(Comparator|Collections) \\. (?=reverseOrder \\( \\)$)", "")
                        : "");
    }

    boolean isSorted() {
        return SORTED.matcher(collectionClass).matches();
    }

    boolean isHashed() {
        return List.of("HashMap", "HashSet", "ConcurrentHashMap").contains(collectionClass);
    }

    boolean isLinked() {
        return collectionClass.startsWith("LinkedHash");
    }

    boolean isSet() {
        return collectionClass.endsWith("Set");
    }

    boolean isMap() {
        return collectionClass.endsWith("Map");
    }

    boolean isHeap() {
        return collectionClass.equals("PriorityQueue");
    }

    boolean ignoresCase() {
        return comparator.endsWith("CASE_INSENSITIVE_ORDER");
    }

    /** Whether the comparator is that of an existing collection, as in {@code new TreeMap<>(scores.comparator())}. */
    boolean isBorrowed() {
        return comparator.endsWith(". comparator ( )");
    }

    boolean sortsLike(Ordering other) {
        return isSorted() && other.isSorted() && isHeap() == other.isHeap() && comparator.equals(other.comparator);
    }
}
