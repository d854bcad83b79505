package dev.casty.tests.evolution;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The fields of a random actor, or the components of one of its records. */
final class Members {
    /**
     * A field or component.
     *
     * @param initial its value if none was assigned or stored; null if the member is nullable
     */
    record Member(Name name, RandomType kind, @Nullable Object initial) {
        String code(@Nullable Object value) {
            var held = value == null ? initial : value;
            return held == null ? "null" : kind.code(held);
        }

        String declaration(String modifier) {
            return name.annotation() + modifier + kind.name() + " " + name;
        }

        /** Returns the statement that applies the initial value in a record's constructor. */
        String orInitial() {
            return initial == null || kind.absent() != null
                    ? ""
                    : "%1$s = %1$s == null ? %2$s : %1$s; ".formatted(name, kind.code(initial));
        }
    }

    private final List<Member> all = new ArrayList<>();
    private final List<Member> removed = new ArrayList<>();
    private final boolean isKey;

    /**
     * Creates random members.
     *
     * @param isKey whether they form a key, in which case none may be removed
     */
    Members(RandomActorSource actor, boolean isKey) {
        this.isKey = isKey;
        for (int count = actor.random().nextInt(4); count > 0; count--) {
            add(actor);
        }
    }

    List<Member> all() {
        return all;
    }

    /** Returns the annotation that discards the stored values of the removed members. */
    String dropped() {
        return removed.isEmpty()
                ? ""
                : removed.stream()
                        .map(each -> "\"" + each.name().stored() + "\"")
                        .collect(Collectors.joining(", ", "@Dropped({", "}) "));
    }

    void change(RandomActorSource actor) {
        var random = actor.random();
        int way = random.nextInt(8);
        if (way < 2 || all.isEmpty()) {
            add(actor);
            return;
        }
        var one = RandomActorSource.oneOf(all, random);
        switch (way) {
            case 2 -> Collections.shuffle(all, random);
            case 3 -> one.name().change(actor.newName("f"));
            case 4 -> {
                if (!isKey && all.remove(one)) {
                    removed.add(one);
                }
            }
            default -> one.kind().change(actor);
        }
    }

    private void add(RandomActorSource actor) {
        var random = actor.random();
        var kind = actor.newKind(isKey);
        var initial = kind.absent();
        if (initial == null && (kind instanceof Container || random.nextBoolean())) {
            initial = kind.random(random);
        }
        all.add(random.nextInt(all.size() + 1), new Member(new Name(actor.newName("f")), kind, initial));
    }
}
