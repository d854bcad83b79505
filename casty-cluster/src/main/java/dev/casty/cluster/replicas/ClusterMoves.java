package dev.casty.cluster.replicas;

import dev.casty.cluster.directory.JournaledBindings;
import dev.casty.cluster.replication.JournaledCopy;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.SharedStates;
import dev.casty.cluster.routing.ActorPaths;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.journal.Home;
import dev.casty.runtime.journal.MovedState;
import dev.casty.runtime.journal.StateMoves;
import dev.casty.runtime.journal.StoredStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Converts stored actor states between the journal formats of a standalone system, a cluster node and a shared journal.
 * The three use different keys and framing; the entries that the actor itself wrote, including reminders, deliveries
 * and their sequence numbers, are the same in all of them.
 */
final class ClusterMoves implements StateMoves {
    private static final String LOCAL = "/";

    private final Home home;
    private final Newest newest;
    private final List<JournaledBindings> bindings;
    private final JournaledBindings bound = new JournaledBindings();

    /** A state being converted. If it is not wrapped in the replicated format, its spec may be unknown. */
    private record Traveller(
            ReplicaName name, boolean isWrapped, @Nullable EncodedSpec encoded, List<Entry> entries) {}

    ClusterMoves(List<StoredStates> journals, Home home) {
        this.home = home;
        newest = new Newest(journals);
        bindings =
                journals.stream().map(each -> new JournaledBindings(each::read)).toList();
    }

    @Override
    public @Nullable MovedState move(int journal, String key, Stored stored) {
        if (newest.wasFound(journal, key)) {
            return null;
        }
        if (home == Home.NODE && key.startsWith(LOCAL)) {
            var only = newest.only(journal, key, stored, key, bindings);
            return new MovedState(key, MovedState.NO_RANGE, only.entries());
        }
        var traveller = JournaledStates.parse(() -> traveller(journal, key, stored));
        return traveller == null || traveller.entries().isEmpty() ? null : JournaledStates.parse(() -> at(traveller));
    }

    private @Nullable Traveller traveller(int journal, String key, Stored stored) {
        if (key.startsWith(JournaledCopy.PREFIX)) {
            return wrapped(key.substring(JournaledCopy.PREFIX.length()), newest.copy(journal, key, stored));
        } else if (key.startsWith(UncoordinatedStore.PREFIX)) {
            return wrapped(key.substring(UncoordinatedStore.PREFIX.length()), newest.version(journal, key, stored));
        } else if (ReplicaName.isKey(key)) {
            return wrapped(
                    key,
                    stored.entries().stream().map(SharedStates::withoutTime).toList());
        } else if (ActorPaths.isOfCluster(key)) {
            var names = ActorPaths.namesOfPath(key);
            var only = newest.only(journal, key, stored, names.getFirst(), bindings);
            return plain(String.join("/", names), bindingOf(names.getFirst()), only.entries());
        }
        return key.startsWith(LOCAL)
                ? plain(
                        key.substring(LOCAL.length()),
                        null,
                        newest.only(journal, key, stored, key, bindings).entries())
                : null;
    }

    private static Traveller wrapped(String key, List<Entry> copy) {
        return new Traveller(ReplicaName.parse(key), true, ReplicatedEntry.encodedSpec(copy), copy);
    }

    private static Traveller plain(String name, @Nullable EncodedSpec encoded, List<Entry> entries) {
        return new Traveller(ReplicaName.ofShared(name), false, encoded, entries);
    }

    private @Nullable EncodedSpec bindingOf(String name) {
        return bindings.stream()
                .map(each -> each.find(name))
                .filter(Objects::nonNull)
                .reduce((one, other) -> other.version() > one.version() ? other : one)
                .map(JournaledBindings.Binding::encoded)
                .orElse(null);
    }

    private MovedState at(Traveller traveller) {
        return switch (home) {
            case CLUSTER -> inCluster(traveller);
            case NODE -> onNode(traveller);
            case SYSTEM -> alone(traveller);
        };
    }

    private static MovedState inCluster(Traveller traveller) {
        var name = ReplicaName.ofShared(traveller.name().name());
        var entries = traveller.isWrapped() ? traveller.entries() : wrap(traveller);
        return new MovedState(
                name.key(),
                name.shard().range(),
                entries.stream().map(ClusterMoves::withTime).toList());
    }

    /** The first entry is always a complete state, so it becomes a snapshot regardless of its kind. */
    private static List<Entry> wrap(Traveller traveller) {
        var encoded = PlainEntries.isWhole(traveller.encoded())
                ? Objects.requireNonNull(traveller.encoded())
                : PlainEntries.encodedSpec(traveller.entries());
        var wrapped = new ArrayList<Entry>();
        for (var each : traveller.entries()) {
            var kind = wrapped.isEmpty() ? Entry.Kind.SNAPSHOT : Entry.Kind.CHANGE;
            wrapped.add(ReplicatedEntry.wrap(kind, each.payload(), encoded));
        }
        return wrapped;
    }

    private static Entry withTime(Entry entry) {
        long wakeMillis = ReplicatedEntry.wakeMillis(entry);
        return wakeMillis == WakeTime.NEVER
                ? entry
                : new Entry(entry.kind(), WakeTime.put(wakeMillis, entry.payload()));
    }

    private MovedState onNode(Traveller traveller) {
        var name = traveller.name().userName();
        var entries = plainEntries(traveller);
        var encoded = traveller.encoded() == null ? PlainEntries.encodedSpec(entries) : traveller.encoded();
        if (!traveller.name().isChild() && PlainEntries.isWhole(encoded)) {
            bound.add(name, encoded);
        }
        return new MovedState(ActorPaths.pathOf(name), MovedState.NO_RANGE, entries);
    }

    private static MovedState alone(Traveller traveller) {
        var entries = plainEntries(traveller);
        var encoded = traveller.encoded();
        return new MovedState(
                LOCAL + traveller.name().userName(),
                MovedState.NO_RANGE,
                encoded != null && PlainEntries.isWhole(encoded) ? PlainEntries.madeBy(entries, encoded) : entries);
    }

    private static List<Entry> plainEntries(Traveller traveller) {
        var encoded = traveller.encoded();
        return traveller.isWrapped() && encoded != null
                ? PlainEntries.of(traveller.entries(), encoded)
                : traveller.entries();
    }

    @Override
    public void finish(Consumer<MovedState> more) {
        bound.write((key, entry) -> more.accept(new MovedState(key, MovedState.NO_RANGE, List.of(entry))));
    }

    @Override
    public List<Doubt> doubts() {
        return newest.doubts().entrySet().stream()
                .map(each -> new Doubt(each.getKey(), each.getValue().all, List.copyOf(each.getValue().first)))
                .toList();
    }
}
