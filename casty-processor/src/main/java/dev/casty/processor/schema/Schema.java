package dev.casty.processor.schema;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An immutable set of schema facts. A part may have several facts, one for each type that its values were stored as.
 */
public final class Schema {
    private final SortedSet<Fact> facts;
    private final Map<String, List<Fact>> bySubject;

    public Schema(Collection<Fact> facts) {
        this.facts = Collections.unmodifiableSortedSet(new TreeSet<>(facts));
        bySubject = this.facts.stream().collect(Collectors.groupingBy(Fact::subject));
    }

    /** Returns all facts, in the order of their lines. */
    public SortedSet<Fact> facts() {
        return facts;
    }

    /** Returns whether the schema has any facts about a subject. */
    public boolean hasSubject(String subject) {
        return bySubject.containsKey(subject);
    }

    /** Returns the facts about a subject. */
    public List<Fact> of(String subject) {
        return bySubject.getOrDefault(subject, List.of());
    }

    /** Returns the parts of a subject that have this verb. */
    public List<Fact> parts(String subject, Verb verb) {
        return of(subject).stream()
                .filter(each -> each.verb() == verb && !each.isNothing())
                .toList();
    }

    /** Returns the facts about one part. */
    public List<Fact> part(String subject, Verb verb, String name) {
        return parts(subject, verb).stream()
                .filter(each -> each.name().equals(name))
                .toList();
    }

    /** Returns this schema with more facts. */
    public Schema with(Collection<Fact> others) {
        return new Schema(Stream.concat(facts.stream(), others.stream()).toList());
    }

    /** Returns this schema without some facts. */
    public Schema without(Collection<Fact> others) {
        return new Schema(missingIn(new Schema(others)));
    }

    /** Returns the facts that another schema lacks. */
    public List<Fact> missingIn(Schema other) {
        return facts.stream().filter(each -> !other.facts.contains(each)).toList();
    }
}
