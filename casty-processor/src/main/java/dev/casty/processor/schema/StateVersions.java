package dev.casty.processor.schema;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The versions of one actor's state in a schema. Ordinary lines describe the current version. When the version
 * increases, they are archived, as in {@code shop.Cart had v1: shop.Cart$Line has quantity: int}, so that a record can
 * keep its name while its shape changes.
 *
 * @param schema all facts
 * @param actor the actor's subject
 */
public record StateVersions(Schema schema, String actor) {
    /** Returns the version that the ordinary lines describe. */
    public int current() {
        return schema.parts(actor, Verb.VERSION).stream()
                .mapToInt(each -> Integer.parseInt(each.type()))
                .max()
                .orElse(1);
    }

    /** Returns the earlier versions that journals may still contain, in ascending order. */
    public List<Integer> archived() {
        return schema.parts(actor, Verb.HAD).stream()
                .map(each -> Integer.parseInt(each.name().substring(1)))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the facts of an earlier version. */
    public Schema archive(int version) {
        return new Schema(schema.part(actor, Verb.HAD, "v" + version).stream()
                .flatMap(each -> Fact.parse(each.type()).stream())
                .toList());
    }

    private Fact archived(int version, Fact fact) {
        return new Fact(actor, Verb.HAD, "v" + version, fact.toString());
    }

    /** Returns the schema with the current state archived, if its version is lower than the given one. */
    public Schema advancedTo(int version) {
        int current = current();
        if (version <= current) {
            return schema;
        }
        var state =
                schema.of(actor).stream().filter(each -> each.verb().isState()).toList();
        var types = typesUsedBy(state);
        var facts = new TreeSet<>(schema.facts());
        state.forEach(facts::remove);
        schema.parts(actor, Verb.VERSION).forEach(facts::remove);
        // A type's lines stay as well if a message, a behavior or another actor uses the type.
        var stillUsed = typesUsedBy(
                facts.stream().filter(each -> !each.verb().isOfType()).toList());
        facts.removeIf(each -> types.contains(each) && !stillUsed.contains(each));
        var moved = Stream.concat(state.stream(), types.stream()).toList();
        var waivers = moved.stream().flatMap(each -> schema.parts(each.subject(), Verb.WAIVES).stream());
        Stream.concat(moved.stream(), waivers).forEach(each -> facts.add(archived(current, each)));
        return new Schema(facts);
    }

    /** Returns the facts of all types that the given facts mention, directly or indirectly. */
    private Set<Fact> typesUsedBy(Collection<Fact> roots) {
        var found = new HashSet<Fact>();
        var waiting = new ArrayDeque<>(roots);
        while (!waiting.isEmpty()) {
            waiting.remove()
                    .mentionedTypes()
                    .flatMap(type -> schema.of(type.text()).stream())
                    .filter(each -> each.verb().isOfType() && found.add(each))
                    .forEach(waiting::add);
        }
        return found;
    }
}
