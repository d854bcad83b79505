package dev.casty.processor.read.flow;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The objects that may be reachable from a variable or an expression.
 *
 * @param same the objects that it may be, or be a view of
 * @param elements the objects that it may contain as a collection, at any depth
 * @param kept the objects that were passed to other code, which may have kept them in it
 */
public record Reach(Set<Site> same, Set<Site> elements, Set<Site> kept) {
    static final Reach NOTHING = new Reach(Set.of(), Set.of(), Set.of());

    static Reach of(Site site) {
        return new Reach(Set.of(site), Set.of(), Set.of());
    }

    /** Returns what is reachable from either. */
    Reach or(Reach other) {
        return new Reach(union(same, other.same), union(elements, other.elements), union(kept, other.kept));
    }

    static Reach any(List<Reach> alternatives) {
        return alternatives.stream().reduce(NOTHING, Reach::or);
    }

    /** Supplies a site for the object itself, if nothing is known about it. */
    Reach orElse(Site site) {
        return same.isEmpty() ? or(of(site)) : this;
    }

    /** Returns the object and its elements. */
    public Set<Site> contents() {
        return union(same, elements);
    }

    public Set<Site> all() {
        return union(contents(), kept);
    }

    /** Returns what a collection gains if this is added to it. */
    Reach asElement() {
        return new Reach(Set.of(), contents(), kept);
    }

    /** Returns what a shallow copy shares with this. */
    Reach copied() {
        return new Reach(Set.of(), elements, kept);
    }

    /** Returns what a stream over this yields. It refers to nothing else once it has been consumed. */
    Reach onlyElements() {
        return new Reach(Set.of(), elements, Set.of());
    }

    /** Returns the object alone. */
    Reach withoutContents() {
        return new Reach(same, Set.of(), Set.of());
    }

    /** Returns what an object gains if it keeps this. */
    Reach asKept() {
        return new Reach(Set.of(), Set.of(), all());
    }

    /** Returns what a callback or a helper object refers to, without the object itself. */
    Reach onlyKept() {
        return new Reach(Set.of(), Set.of(), kept);
    }

    /** Returns what is reachable from any of the elements. What is inside an element is usually immutable. */
    Reach element() {
        return new Reach(elements, Set.of(), kept);
    }

    /** Returns what one of this object's own methods or fields may expose. */
    Reach exposed() {
        return new Reach(kept, kept, kept);
    }

    /** Returns only the objects that are known to be new. */
    Reach created() {
        return new Reach(matching(same, Site::isCreation), matching(elements, Site::isCreation), Set.of());
    }

    /** Returns the reachable objects that match, as if the expression were one of them. */
    Reach select(Predicate<Site> filter) {
        return new Reach(matching(all(), filter), Set.of(), Set.of());
    }

    private static Set<Site> matching(Set<Site> sites, Predicate<Site> filter) {
        return sites.stream().filter(filter).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Keeps the order of insertion, so that diagnostics are deterministic. */
    private static Set<Site> union(Set<Site> some, Set<Site> more) {
        if (some.isEmpty() || more.isEmpty()) {
            return some.isEmpty() ? more : some;
        }
        var all = new LinkedHashSet<>(some);
        all.addAll(more);
        return Collections.unmodifiableSet(all);
    }
}
