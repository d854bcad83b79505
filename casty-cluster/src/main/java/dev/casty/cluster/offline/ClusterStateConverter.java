package dev.casty.cluster.offline;

import dev.casty.cluster.directory.OfflineBindings;
import dev.casty.cluster.hosting.PlainEntries;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.replicated.eventual.VersionStore;
import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.sharedjournal.SharedStateStore;
import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.journal.ConvertedState;
import dev.casty.runtime.storage.journal.StateConverter;
import dev.casty.runtime.storage.journal.StoredStates;
import dev.casty.runtime.storage.journal.TargetJournalKind;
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
final class ClusterStateConverter implements StateConverter {
    private static final String LOCAL_PREFIX = "/";

    private final TargetJournalKind destination;
    private final List<StoredStates> journals;
    private final NewestStateSelector selector;
    private final NameCollisions collisions;
    private final List<OfflineBindings> bindings;
    private final OfflineBindings newBindings = new OfflineBindings();

    /** Converted last, because each needs its ancestor's spec, and a journal can't be read while it is iterated. */
    private final List<ReplicatedChild> children = new ArrayList<>();

    private record ReplicatedChild(int journal, String key, String rootKey) {}

    /** A state being converted. If it is not wrapped in the replicated format, its spec may be unknown. */
    private record SourceState(
            ShardedName name, boolean isWrapped, @Nullable EncodedSpec encoded, List<Entry> entries) {}

    ClusterStateConverter(List<StoredStates> journals, TargetJournalKind destination) {
        this.journals = journals;
        this.destination = destination;
        selector = new NewestStateSelector(journals);
        collisions = new NameCollisions(journals);
        bindings =
                journals.stream().map(each -> new OfflineBindings(each::read)).toList();
    }

    @Override
    public @Nullable ConvertedState convert(int journal, String key, Stored stored) {
        return collisions.unlessTaken(key, convertOrDefer(journal, key, stored));
    }

    private @Nullable ConvertedState convertOrDefer(int journal, String key, Stored stored) {
        if (selector.isInEarlierJournal(journal, key)) {
            return null;
        }
        if (destination == TargetJournalKind.NODE && key.startsWith(LOCAL_PREFIX)) {
            var unreplicated = selector.unreplicatedState(journal, key, stored, key, bindings);
            return new ConvertedState(key, ConvertedState.NO_RANGE, unreplicated.entries());
        }
        var rootKey = ClusterStateForm.parse(() -> replicatedRootOf(key));
        if (!rootKey.equals(key)) {
            children.add(new ReplicatedChild(journal, key, rootKey));
            return null;
        }
        var source = ClusterStateForm.parse(() -> readSource(journal, key, stored));
        return source == null || source.entries().isEmpty() ? null : ClusterStateForm.parse(() -> convert(source));
    }

    /** Returns the key of a replicated child's top-level ancestor. Any other key is returned unchanged. */
    private static String replicatedRootOf(String key) {
        for (var prefix : List.of(OfflineReplica.PREFIX, VersionStore.PREFIX)) {
            if (key.startsWith(prefix)) {
                return prefix
                        + ShardedName.parse(key.substring(prefix.length())).root();
            }
        }
        return key;
    }

    private @Nullable ConvertedState convertChild(ReplicatedChild child) {
        var source = readSource(
                child.journal(), child.key(), journals.get(child.journal()).read(child.key()));
        if (source == null || source.entries().isEmpty()) {
            return null;
        }
        var root = selector.peek(child.rootKey());
        var spec = root.isEmpty() ? source.encoded() : ClusterStateForm.specOf(root);
        return convert(new SourceState(source.name(), false, spec, plainEntries(source)));
    }

    private @Nullable SourceState readSource(int journal, String key, Stored stored) {
        if (key.startsWith(OfflineReplica.PREFIX)) {
            return wrapped(key.substring(OfflineReplica.PREFIX.length()), selector.newestReplica(journal, key, stored));
        } else if (key.startsWith(VersionStore.PREFIX)) {
            return wrapped(key.substring(VersionStore.PREFIX.length()), selector.newestVersion(journal, key, stored));
        } else if (ShardedName.isKey(key)) {
            return wrapped(key, SharedStateStore.withoutTimes(stored.entries()));
        } else if (ActorPaths.isClusterPath(key)) {
            var names = ActorPaths.namesOfPath(key);
            var unreplicated = selector.unreplicatedState(journal, key, stored, names.getFirst(), bindings);
            return plain(String.join("/", names), bindingOf(names.getFirst()), unreplicated.entries());
        }
        return key.startsWith(LOCAL_PREFIX)
                ? plain(
                        key.substring(LOCAL_PREFIX.length()),
                        null,
                        selector.unreplicatedState(journal, key, stored, key, bindings)
                                .entries())
                : null;
    }

    private static SourceState wrapped(String key, List<Entry> entries) {
        var name = ShardedName.parse(key);
        return ShardedEntry.lacksSpec(entries)
                ? new SourceState(name, false, null, ShardedEntry.unwrap(entries))
                : new SourceState(name, true, ShardedEntry.encodedSpec(entries), entries);
    }

    private static SourceState plain(String name, @Nullable EncodedSpec encoded, List<Entry> entries) {
        return new SourceState(ShardedName.ofShared(name), false, encoded, entries);
    }

    private @Nullable EncodedSpec bindingOf(String name) {
        return bindings.stream()
                .map(each -> each.find(name))
                .filter(Objects::nonNull)
                .reduce((one, other) -> other.version() > one.version() ? other : one)
                .map(OfflineBindings.Binding::encoded)
                .orElse(null);
    }

    private ConvertedState convert(SourceState source) {
        return switch (destination) {
            case CLUSTER -> toSharedJournal(source);
            case NODE -> toNodeJournal(source);
            case SYSTEM -> toSystemJournal(source);
        };
    }

    private static ConvertedState toSharedJournal(SourceState source) {
        var name = ShardedName.ofShared(source.name().name());
        var entries = source.isWrapped() ? source.entries() : wrap(source);
        return new ConvertedState(
                name.key(),
                name.shard().range(),
                entries.stream()
                        .map(each -> ClusterStateForm.withWakeTime(each, each))
                        .toList());
    }

    /** The first entry is always a complete state, so it becomes a snapshot regardless of its kind. */
    private static List<Entry> wrap(SourceState source) {
        var encoded = PlainEntries.isComplete(source.encoded())
                ? Objects.requireNonNull(source.encoded())
                : PlainEntries.encodedSpec(source.entries());
        var wrapped = new ArrayList<Entry>();
        for (var each : source.entries()) {
            var kind = wrapped.isEmpty() ? Entry.Kind.SNAPSHOT : Entry.Kind.CHANGE;
            wrapped.add(ShardedEntry.wrap(kind, each.payload(), encoded));
        }
        return wrapped;
    }

    private ConvertedState toNodeJournal(SourceState source) {
        var name = source.name().userName();
        var entries = plainEntries(source);
        var encoded = source.encoded() == null ? PlainEntries.encodedSpec(entries) : source.encoded();
        if (!source.name().isChild() && PlainEntries.isComplete(encoded)) {
            newBindings.add(name, encoded);
        }
        return new ConvertedState(ActorPaths.pathOf(name), ConvertedState.NO_RANGE, entries);
    }

    private static ConvertedState toSystemJournal(SourceState source) {
        var entries = plainEntries(source);
        var encoded = source.encoded();
        return new ConvertedState(
                LOCAL_PREFIX + source.name().userName(),
                ConvertedState.NO_RANGE,
                encoded != null && PlainEntries.isComplete(encoded)
                        ? PlainEntries.withSpec(entries, encoded)
                        : entries);
    }

    private static List<Entry> plainEntries(SourceState source) {
        var encoded = source.encoded();
        return source.isWrapped() && encoded != null
                ? PlainEntries.fromSharded(source.entries(), encoded)
                : source.entries();
    }

    @Override
    public void finish(Consumer<ConvertedState> sink) {
        for (var child : children) {
            var converted = collisions.unlessTaken(child.key(), ClusterStateForm.parse(() -> convertChild(child)));
            if (converted != null) {
                sink.accept(converted);
            }
        }
        collisions.requireNone();
        newBindings.write(
                (key, entry) -> sink.accept(new ConvertedState(key, ConvertedState.NO_RANGE, List.of(entry))));
    }

    @Override
    public List<Warning> warnings() {
        return selector.warnings();
    }
}
