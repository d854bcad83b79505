package dev.casty.runtime.storage.readmodel;

import dev.casty.Cancellable;
import dev.casty.spi.Projector;
import dev.casty.stream.ProjectionTransactions;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The event log of the in-memory journals. It has no transaction to offer, so it stores a projection's position after each
 * event instead. A handler that throws before it has changed anything therefore takes effect exactly once.
 */
public final class MemoryLog implements LogStore {

    private final NavigableMap<Long, LogRecord> records = new TreeMap<>();
    private final Map<String, Positions> projections = new TreeMap<>();
    private final Map<String, String> classes = new TreeMap<>();
    private final Set<String> purged = new TreeSet<>();
    private final Set<String> loggedTypes = ConcurrentHashMap.newKeySet();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final HandlerLock turns = new HandlerLock(this::notifyListeners);
    private long lastId;

    private static final class Positions {
        private final Set<String> emitters;
        private final Set<String> handledEvents;
        private final Set<String> ignoredComponents = new TreeSet<>();
        private final Set<String> passedEvents = new TreeSet<>();
        private final long[] ids;
        private final long target;
        private String error = "";

        Positions(Collection<String> emitters, Collection<String> handledEvents, long[] ids, long target) {
            this.emitters = new TreeSet<>(emitters);
            this.handledEvents = new TreeSet<>(handledEvents);
            this.ids = ids;
            this.target = target;
        }

        Positions copy() {
            var copy = new Positions(emitters, handledEvents, ids.clone(), target);
            copy.ignoredComponents.addAll(ignoredComponents);
            copy.passedEvents.addAll(passedEvents);
            return copy;
        }

        LockedPartitions lock(List<Integer> partitions) {
            return new LockedPartitions(
                    ids.length,
                    "",
                    partitions.stream().collect(Collectors.toMap(each -> each, each -> ids[each])),
                    List.copyOf(handledEvents),
                    List.copyOf(passedEvents),
                    List.copyOf(ignoredComponents));
        }

        void record(Handling.Unrecorded omission) {
            if (omission.ignoredComponent() != null) {
                ignoredComponents.add(omission.ignoredComponent());
            }
            if (omission.passedEvent() != null) {
                passedEvents.add(omission.passedEvent());
            }
        }

        void pass(Collection<Integer> partitions, long id) {
            partitions.forEach(each -> ids[each] = Math.max(ids[each], id));
            error = "";
        }

        long slowest() {
            return Arrays.stream(ids).min().orElseThrow();
        }
    }

    /** Logs the events of an entry that is being stored. */
    public synchronized void append(List<LogRecord> events) {
        for (var each : events) {
            lastId++;
            loggedTypes.add(each.emitterType());
            records.put(lastId, each.withId(lastId));
            notifyListeners();
        }
    }

    @Override
    public boolean hasLogged(String emitterType) {
        return loggedTypes.contains(emitterType);
    }

    @Override
    public Cancellable listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Replaces the contents by a copy of another log's, as a restore does. */
    public synchronized void replaceContents(MemoryLog source) {
        records.clear();
        records.putAll(source.records);
        purged.clear();
        purged.addAll(source.purged);
        loggedTypes.clear();
        loggedTypes.addAll(source.loggedTypes);
        classes.clear();
        classes.putAll(source.classes);
        projections.clear();
        source.projections.forEach((name, each) -> projections.put(name, each.copy()));
        lastId = source.lastId;
        notifyListeners();
    }

    @Override
    public synchronized List<LogRecord> history(String emitter, long afterId, boolean isReversed, int limit) {
        var ordered = isReversed ? records.descendingMap() : records;
        return (afterId == 0 ? ordered : ordered.tailMap(afterId, false))
                .values().stream()
                        .filter(each -> each.emitter().equals(emitter))
                        .limit(limit)
                        .toList();
    }

    @Override
    public synchronized void rewrite(List<LogRecord> changed) {
        changed.forEach(each -> records.replace(each.id(), each));
    }

    private long end() {
        return records.isEmpty() ? 0 : records.lastKey();
    }

    @Override
    public synchronized boolean purge(String emitterType, long beforeMillis) {
        long processed = projections.values().stream()
                .filter(each -> each.emitters.contains(emitterType))
                .mapToLong(Positions::slowest)
                .min()
                .orElse(lastId);
        var expired = records.headMap(processed, true).values().stream()
                .filter(each -> each.emitterType().equals(emitterType))
                .takeWhile(each -> each.timeMillis() < beforeMillis)
                .toList();
        for (var each : expired) {
            records.remove(each.id());
            purged.add(emitterType);
        }
        return false;
    }

    @Override
    public synchronized List<Progress> progress() {
        var all = new ArrayList<Progress>();
        projections.forEach((name, each) -> {
            var next = records.higherEntry(each.slowest());
            all.add(new Progress(
                    name,
                    each.slowest(),
                    end(),
                    each.target,
                    next == null ? 0 : next.getValue().timeMillis(),
                    each.error,
                    classes.getOrDefault(name, ""),
                    Suspension.among(each.emitters).orElse(null),
                    List.copyOf(each.ignoredComponents),
                    each.passedEvents.stream()
                            .filter(each.handledEvents::contains)
                            .toList()));
        });
        return all;
    }

    @Override
    public synchronized boolean remove(String projection) {
        return projections.remove(projection) != null;
    }

    @Override
    public synchronized Cursor open(
            Projector projection,
            @Nullable ProjectionTransactions transactions,
            Consumer<String> warnings,
            Runnable pause) {
        var known = projections.get(projection.name());
        ProjectionChecks.warnOfMissed(
                projection, known == null ? null : known.emitters, purgedOf(projection), warnings);
        if (known == null) {
            boolean mayHaveOutput = ProjectionChecks.mayHaveOutput(projection, classes, progress(), lastId > 0);
            var added = restart(projection);
            if (mayHaveOutput) {
                added.emitters.add(Suspension.EARLIER_OUTPUT.marker());
            }
        } else {
            known.emitters.addAll(projection.emitters());
            known.handledEvents.addAll(projection.handledEvents());
        }
        loggedTypes.addAll(projection.emitters());
        classes.put(projection.name(), projection.projectionClass().getName());
        return new MemoryCursor(projection, pause);
    }

    private List<String> purgedOf(Projector projection) {
        return projection.emitters().stream().filter(purged::contains).toList();
    }

    private Positions restart(Projector projection) {
        var positions = new Positions(
                projection.emitters(), projection.handledEvents(), new long[projection.partitions()], end());
        projections.put(projection.name(), positions);
        return positions;
    }

    private static Connection noConnection() {
        throw new IllegalStateException(
                "the handler takes a Connection, but an in-memory journal has no database. Test the projection on"
                        + " PostgreSQL");
    }

    private void notifyListeners() {
        listeners.forEach(Runnable::run);
    }

    private final class MemoryCursor implements Cursor {
        private final Projector projection;
        private final Runnable pause;

        MemoryCursor(Projector projection, Runnable pause) {
            this.projection = projection;
            this.pause = pause;
        }

        @Override
        public Advance advance(int worker, int limit, Handler handler) throws Exception {
            if (!turns.tryBeginWork()) {
                return Advance.LOCKED;
            }
            try {
                var positions = positions();
                // Log order satisfies every partition key, and nothing runs in parallel here.
                boolean isKeyed = !Partitioning.keyName(projection).isEmpty();
                var all = IntStream.range(0, positions.ids.length).boxed().toList();
                if (worker == ALL_PARTITIONS || isKeyed) {
                    return worker <= 0 ? advance(positions, all, limit, handler) : Advance.IDLE;
                }
                var outcome = Advance.IDLE;
                for (int partition = worker; partition < positions.ids.length; partition += projection.partitions()) {
                    var own = advance(positions, List.of(partition), limit, handler);
                    outcome = outcome == Advance.MOVED || own == Advance.IDLE ? outcome : own;
                }
                return outcome;
            } finally {
                turns.end();
            }
        }

        private Positions positions() {
            synchronized (MemoryLog.this) {
                var positions = projections.get(projection.name());
                if (positions == null) {
                    throw new IllegalStateException("the projection " + projection.name() + " has been removed");
                }
                ProjectionChecks.requireEmitters(projection, positions.emitters);
                return positions;
            }
        }

        private Advance advance(Positions positions, List<Integer> numbers, int limit, Handler handler)
                throws Exception {
            LockedPartitions locked;
            synchronized (MemoryLog.this) {
                locked = positions.lock(numbers);
            }
            long id = locked.start();
            for (int handled = 0; handled < limit; handled++) {
                LogRecord next;
                boolean isDue;
                synchronized (MemoryLog.this) {
                    if (projections.get(projection.name()) != positions) {
                        return Advance.MOVED; // by a restore, a removal or a rebuild
                    }
                    var entry = records.higherEntry(id);
                    if (entry == null) {
                        return handled == 0 ? Advance.IDLE : Advance.MOVED;
                    }
                    next = entry.getValue();
                    isDue = locked.includes(next.id(), next.hash()) && positions.emitters.contains(next.emitterType());
                }
                id = next.id();
                var handling = isDue ? handler.handle(locked, next, MemoryLog::noConnection) : null;
                if (handling instanceof Handling.Postponed) {
                    return Advance.POSTPONED;
                }
                synchronized (MemoryLog.this) {
                    if (handling instanceof Handling.Unrecorded omission) {
                        positions.record(omission);
                        return Advance.MOVED;
                    }
                    positions.pass(numbers, id);
                }
            }
            return Advance.MOVED;
        }

        @Override
        public Skip skip(LockedPartitions partitions, long id) {
            turns.beginOperation(pause);
            try {
                return pass(partitions, id);
            } finally {
                turns.end();
            }
        }

        private Skip pass(LockedPartitions partitions, long id) {
            synchronized (MemoryLog.this) {
                var positions = projections.get(projection.name());
                if (positions == null
                        || positions.ids.length != partitions.count()
                        || !partitions.isStillBefore(id, number -> positions.ids[number])) {
                    return Skip.OUTDATED;
                }
                positions.pass(partitions.positions().keySet(), id);
                return Skip.DONE;
            }
        }

        @Override
        public void reportFailure(int worker, String error) {
            synchronized (MemoryLog.this) {
                var positions = projections.get(projection.name());
                if (positions != null) {
                    positions.error = error;
                }
            }
        }

        @Override
        public void rebuild(boolean acceptsPurged, Reset reset) throws Exception {
            turns.beginOperation(pause);
            try {
                synchronized (MemoryLog.this) {
                    ProjectionChecks.requireComplete(projection, acceptsPurged ? List.of() : purgedOf(projection));
                }
                reset.run(MemoryLog::noConnection);
                synchronized (MemoryLog.this) {
                    restart(projection);
                    notifyListeners();
                }
            } finally {
                turns.end();
            }
        }

        @Override
        public void close() {}
    }
}
