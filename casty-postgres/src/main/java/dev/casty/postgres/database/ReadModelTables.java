package dev.casty.postgres.database;

import dev.casty.journal.JournalException;
import dev.casty.spi.ActorType;
import dev.casty.spi.KeyType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The tables that a program needs for its views and its event log. Immutable. */
public final class ReadModelTables {
    /** The tables of the event log, without the prefix. */
    public static final List<String> LOG_TABLES = List.of("event", "retention", "projection");

    private static final String EVENTS = "db/casty-events/R__casty_events.sql";
    private static final String VIEWS = "db/casty-views/R__casty_views.sql";

    private final Map<KeyType<?>, ViewTable> views = new LinkedHashMap<>();
    private final List<ActorType<?, ?>> emitters = new ArrayList<>();
    private final List<String> unloggedEmitters = new ArrayList<>();

    /** Finds the views and the logging classes among a program's actors. */
    public ReadModelTables(Collection<ActorType<?, ?>> types, Tables tables) {
        for (var type : types.stream()
                .sorted(Comparator.comparing(ActorType::stableName))
                .toList()) {
            var view = type.state() == null ? null : type.state().view();
            if (view != null) {
                int version = Objects.requireNonNull(type.state(), "state").version();
                add(Objects.requireNonNull(type.key(), "key"), new ViewTable(view, version, tables));
            }
            if (type.events() != null && type.events().logRetention() != null) {
                emitters.add(type);
            } else if (type.events() != null) {
                unloggedEmitters.add(type.stableName());
            }
        }
    }

    private void add(KeyType<?> key, ViewTable table) {
        views.forEach((other, known) -> {
            if (known.table().equals(table.table())) {
                throw new JournalException("the views of " + other.type().name() + " and "
                        + key.type().name() + " would share the table " + table.table()
                        + ". Give their @Keyed annotations prefixes that differ in more than case and punctuation");
            }
        });
        views.put(key, table);
    }

    public Map<KeyType<?>, ViewTable> views() {
        return Collections.unmodifiableMap(views);
    }

    public List<ActorType<?, ?>> emitters() {
        return Collections.unmodifiableList(emitters);
    }

    /** Returns the stable names of the classes that emit events, but have no {@code @EventLog} annotation. */
    public List<String> unloggedEmitters() {
        return Collections.unmodifiableList(unloggedEmitters);
    }

    /** Returns the repeatable SQL files that the program needs. */
    public List<String> files() {
        var files = new ArrayList<>(emitters.isEmpty() ? List.of() : List.of(EVENTS));
        files.addAll(views.isEmpty() ? List.of() : List.of(VIEWS));
        return files;
    }

    /** Returns the tables without which the program can't run, without the prefix. */
    public List<String> tables() {
        var names = new ArrayList<>(emitters.isEmpty() ? List.of() : LOG_TABLES);
        names.addAll(views.isEmpty() ? List.of() : List.of("view"));
        views.values().forEach(each -> names.add(each.table()));
        return names;
    }

    /** Adds the privileges on these tables to a purpose. */
    public Purpose addTo(Purpose purpose) {
        var result = purpose;
        for (var each : tables()) {
            result = result.requiring(each, Purpose.Privilege.values());
        }
        return result;
    }
}
