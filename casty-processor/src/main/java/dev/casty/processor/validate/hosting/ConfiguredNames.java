package dev.casty.processor.validate.hosting;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Checks that the names of schedules, and those of pools, are unique within a module. */
public final class ConfiguredNames {
    static final String ADVICE = "use up to 64 ASCII letters, digits, dots, underscores and hyphens";

    private final Map<ClassName, List<String>> schedules = new TreeMap<>();
    private final Map<ClassName, List<String>> pools = new TreeMap<>();

    static boolean isValid(String name) {
        return name.matches("[A-Za-z0-9._-]{1,64}");
    }

    /** Registers an actor that an incremental build doesn't process again. */
    public void addUnchanged(ClassName actor, List<String> ofSchedules, List<String> ofPools) {
        schedules.put(actor, ofSchedules);
        pools.put(actor, ofPools);
    }

    /** Registers an actor, and returns its collisions with itself and the others. */
    public List<Violation> add(ActorModel actor) {
        if (!actor.resolved() || actor.mayShareNames()) {
            return List.of();
        }
        var violations = new ArrayList<Violation>();
        addUnchanged(actor.name(), new ArrayList<>(), new ArrayList<>());
        for (var each : actor.schedules()) {
            claim(schedules, actor.name(), each.name())
                    .map(other -> taken(Code.INVALID_SCHEDULE, each.origin(), "schedule", each.name(), other))
                    .ifPresent(violations::add);
        }
        var pool = actor.hosting().pool();
        if (pool != null) {
            claim(pools, actor.name(), pool.name())
                    .map(other -> taken(Code.INVALID_POOL, pool.origin(), "pool", pool.name(), other))
                    .ifPresent(violations::add);
        }
        return List.copyOf(violations);
    }

    /** Returns the class that already has the name. */
    private static Optional<ClassName> claim(Map<ClassName, List<String>> names, ClassName actor, String name) {
        var holder = names.entrySet().stream()
                .filter(each -> each.getValue().contains(name))
                .map(Map.Entry::getKey)
                .findFirst();
        Objects.requireNonNull(names.get(actor), "names").add(name);
        return holder;
    }

    private static Violation taken(Code code, Origin origin, String kind, String name, ClassName holder) {
        return Violation.of(code, origin, holder.canonicalName() + " already has a " + kind + " named " + name)
                .help("give each " + kind + " its own name");
    }
}
