package dev.casty.tests.offline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.retry.AttemptHistory;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.durable.parts.DurableStash;
import dev.casty.runtime.durable.parts.OutboxEntry;
import dev.casty.runtime.durable.parts.Reminders;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.durable.parts.StoredRetry;
import dev.casty.tests.guarantees.Checker;
import dev.casty.tests.guarantees.Selection;
import dev.casty.tests.guarantees.execution.Runner;
import dev.casty.tests.guarantees.oracle.Oracle;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Feature;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Storage;
import io.netty.buffer.Unpooled;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs each command of {@code casty-journal} on the states that a generated program has at one of its restarts. Recovery
 * must find everything that the command wasn't asked to change, and the program must keep the guarantees if it continues
 * from the copied or imported states.
 */
@Slow
@Isolated("redirects Casty's log")
class RoundTripTest {
    /** Most programs leave little behind, so each seed takes the richest restart of several. */
    private static final int CANDIDATES = 12;

    private static final Checker CHECKER = new Checker(new Selection(
            EnumSet.complementOf(EnumSet.of(
                    Feature.SHOP,
                    Feature.BANK,
                    Feature.POOLS,
                    Feature.SUBSCRIPTIONS,
                    Feature.SCHEDULES,
                    Feature.SERIAL)),
            Set.of(Fault.CRASH, Fault.RESTART, Fault.EXTERNAL_OUTAGE),
            Selection.ALL.kinds()));

    @TempDir
    Path directory;

    private record Restart(Program program, int number, Map<String, List<Entry>> states) {
        long richness() {
            return states.values().stream()
                    .mapToLong(
                            each -> recovered(each).size() + (deadLetters(each).isEmpty() ? 0 : 20))
                    .sum();
        }
    }

    @Test
    void eachCommandPreservesTheRestOfEveryState() {
        Seeds.forEach(Depth.of(1, 1, 100), seed -> {
            var restart = richestRestart(seed);
            for (var framing : restart.states().isEmpty() ? List.<Framing>of() : List.of(Framing.values())) {
                checkCopy(restart, framing);
                checkImport(restart, framing);
                checkDeadLetters(restart.states(), framing);
                checkDelete(restart.states(), framing);
            }
        });
    }

    /** An evicted actor stores that backoff in its outbox, although it is neither a delivery nor a dead letter. */
    @Test
    void theBackoffOfAReminderNeedsNoTombstone() throws Exception {
        var states = Map.of("/invoice", List.of(withFailingReminder()));
        assertThat(recovered(states.get("/invoice"))).containsKey(EntryWriter.OUTBOX);

        assertThat(checkDelete(states, Framing.STANDALONE)).isEmpty();
    }

    private static Entry withFailingReminder() {
        var parts = new StateParts();
        parts.reminders().set("bill", 900, 0, false, new StoredMessage("Bill", ".", new byte[] {0}));
        var retry = new StoredRetry(
                Reminders.failureKey("bill"), "/invoice", "Bill", "declined", 42, 1_000, AttemptHistory.none(0));
        parts.outbox().storeRetries(List.of(retry));
        return snapshotOf(parts);
    }

    /** One mark only keeps the tombstone of an actor that has unstashed a delivery, so it ends with the stash. */
    @Test
    void aDeletionDropsTheMarkOfTheStashButNotThatOfItsDelivery() throws Exception {
        var parts = new StateParts();
        parts.stash().add(new DurableStash.Item("7-1", false, new StoredMessage("Bill", ".", new byte[] {0})));
        parts.marks().mark(7, 1);
        parts.delete(false, null);
        parts.beginIncarnation(() -> null);
        var before = List.of(snapshotOf(parts));
        assertThat(sequencesOf(before)).hasSize(2);

        var after = checkDelete(Map.of("/invoice", before), Framing.STANDALONE);

        assertThat(sequencesOf(after.getOrDefault("/invoice", List.of()))).containsExactly(7L);
    }

    private static List<Long> sequencesOf(List<Entry> entries) {
        var sequences = new ArrayList<Long>();
        StateParts.read(entries).marks().forEachSequence(sequences::add);
        return sequences;
    }

    private static Entry snapshotOf(StateParts parts) {
        var encoder = new StateEncoder(Surroundings.NONE);
        var stored = Objects.requireNonNull(parts.snapshot(encoder));
        return new Entry(Entry.Kind.SNAPSHOT, parts.withPrefix(encoder.encode(out -> {
            out.packMapHeader(1 + stored.count());
            out.packString(EntryWriter.TYPE);
            out.packString("Invoice");
            stored.write(out);
        })));
    }

    private static Restart richestRestart(long seed) {
        var all = new ArrayList<Restart>();
        for (int candidate = 0; candidate < CANDIDATES; candidate++) {
            var program = CHECKER.generate(Storage.MEMORY, seed * CANDIDATES + candidate);
            var starts = new AtomicInteger();
            Runner.run(program, Set.of(), journal -> {
                var states = new TreeMap<String, List<Entry>>();
                journal.keys().forEach(key -> states.put(key, journal.read(key).entries()));
                all.add(new Restart(program, starts.incrementAndGet(), states));
            });
        }
        return Collections.max(all, Comparator.comparingLong(Restart::richness));
    }

    private void checkCopy(Restart restart, Framing framing) throws Exception {
        var source = StoppedJournal.write(directory, framing, restart.states());
        var target =
                new StoppedJournal(Files.createTempDirectory(directory, "copy"), Framing.STANDALONE, source.paths());
        source.run("copy", target.directory().toString(), "--alone", "--yes");

        var copied = target.read();
        // A cluster stores specs elsewhere, so its copy may add them.
        assertSame(restart.states(), copied, framing == Framing.STANDALONE ? "" : EntryWriter.ACTIVATION_RECORD);
        copied.forEach((path, entries) -> {
            var root = restart.states().getOrDefault("/" + Program.topLevel(path.substring(1)), List.of());
            if (framing == Framing.REPLICA && recovered(root).containsKey(EntryWriter.ACTIVATION_RECORD)) {
                assertThat(recovered(entries)).as(path).containsKey(EntryWriter.ACTIVATION_RECORD);
            }
        });
        if (framing == Framing.STANDALONE) {
            assertContinues(restart, copied);
        }
        try (var segments = Files.list(target.directory())) {
            for (var each : segments.toList()) {
                Files.delete(each);
            }
        }
    }

    private void checkImport(Restart restart, Framing framing) throws Exception {
        var journal = StoppedJournal.write(directory, framing, restart.states());
        var file = directory.resolve("state.txt");
        for (var path : journal.paths()) {
            journal.run("export", framing.path(path), file.toString());
            journal.run("import", file.toString(), "--yes");
            Files.delete(file);
        }

        var imported = journal.read();
        assertSame(restart.states(), imported, "");
        if (framing == Framing.STANDALONE) {
            assertContinues(restart, imported);
        }
    }

    private void checkDeadLetters(Map<String, List<Entry>> states, Framing framing) throws Exception {
        for (var state : states.entrySet()) {
            var letters = deadLetters(state.getValue());
            for (boolean resends : letters.isEmpty() ? List.<Boolean>of() : List.of(true, false)) {
                var journal = StoppedJournal.write(directory, framing, states);
                var path = framing.path(state.getKey());
                var expected = new ArrayList<>(pending(state.getValue()));
                if (resends) {
                    journal.run("resend", path, letters.getFirst());
                    expected.add(letters.getFirst());
                } else {
                    journal.run("drop", path, letters.getFirst(), "--yes");
                }

                var all = journal.read();
                var after = all.getOrDefault(state.getKey(), List.of());
                assertSame(states, all, EntryWriter.OUTBOX);
                assertThat(pending(after)).containsExactlyInAnyOrderElementsOf(expected);
                assertThat(deadLetters(after)).isEqualTo(letters.subList(1, letters.size()));
            }
        }
    }

    /** Returns what remains of the states. */
    private Map<String, List<Entry>> checkDelete(Map<String, List<Entry>> states, Framing framing) throws Exception {
        var journal = StoppedJournal.write(directory, framing, states);
        for (var state : states.entrySet()) {
            if (!StateParts.read(state.getValue()).isDeleted()) {
                journal.run("delete", framing.path(state.getKey()), "--yes");
            }
        }

        var all = journal.read();
        states.forEach((path, before) -> {
            var after = all.getOrDefault(path, List.of());
            var kept = StateParts.read(after);
            var original = StateParts.read(before);
            assertThat(recovered(after).keySet())
                    .allMatch(key -> key.startsWith("@"))
                    .doesNotContain(EntryWriter.REMINDERS, EntryWriter.STASH);
            boolean keepsOutbox =
                    !after.isEmpty() || !original.outbox().sequences().isEmpty();
            if (keepsOutbox) {
                assertThat(recovered(after).get(EntryWriter.OUTBOX))
                        .as("the outbox")
                        .isEqualTo(recovered(before).get(EntryWriter.OUTBOX));
            }
            assertThat(recovered(after).get(EntryWriter.MARKS)).as("the marks").isEqualTo(marksWithoutStash(before));
            assertThat(kept.requests().all()).hasSameSizeAs(original.requests().all());
            assertThat(kept.calls().all()).hasSameSizeAs(original.calls().all());
            assertThat(kept.events().window().size())
                    .isEqualTo(original.events().window().size());
            if (!pending(after).isEmpty()) {
                assertThat(wakeMillis(after)).isLessThan(WakeTime.NEVER);
            }
        });
        return all;
    }

    private static @Nullable String marksWithoutStash(List<Entry> entries) {
        var parts = StateParts.read(entries);
        parts.stash().items().forEach(parts::removeStashed);
        parts.accept();
        var marks = parts.marks().snapshot(new StateEncoder(Surroundings.NONE));
        return marks == null ? null : unordered(marks);
    }

    /** An actor may be woken earlier than before, since it then only stores its wake time again. */
    private static void assertSame(Map<String, List<Entry>> before, Map<String, List<Entry>> after, String except) {
        before.forEach((path, entries) -> {
            var found = after.getOrDefault(path, List.of());
            var expected = recovered(entries);
            var actual = recovered(found);
            expected.remove(except);
            actual.remove(except);
            assertThat(actual).as(path).isEqualTo(expected);
            assertThat(wakeMillis(found))
                    .as("the wake time of %s", path)
                    .isLessThanOrEqualTo(Math.max(
                            wakeMillis(entries), StateParts.read(entries).wakeMillis()));
        });
    }

    private static void assertContinues(Restart restart, Map<String, List<Entry>> states) {
        var starts = new AtomicInteger();
        var trace = Runner.run(restart.program(), Selection.ALL.kinds(), journal -> {
            if (starts.incrementAndGet() == restart.number()) {
                states.forEach((path, entries) -> StoppedJournal.replace(journal, path, entries));
            }
        });
        assertThat(Oracle.check(trace)).isEmpty();
    }

    /** Returns every field and part of a state, in a form that doesn't depend on how its entries are divided. */
    private static Map<String, String> recovered(List<Entry> entries) {
        var hex = HexFormat.of();
        var state = new StoredState();
        entries.forEach(each -> state.add(each.payload()));
        var values = new TreeMap<>(
                Map.of(EntryWriter.TYPE, state.type(), EntryWriter.BEHAVIORS, hex.formatHex(state.behaviors())));
        state.fields().stream()
                .filter(name -> !name.startsWith("@"))
                .forEach(name -> values.put(name, state.signature(name) + hex.formatHex(state.value(name))));
        var parts = StateParts.read(entries);
        parts.activationRecord().pin();
        var snapshot = parts.snapshot(new StateEncoder(Surroundings.NONE));
        for (int i = 0; snapshot != null && i < snapshot.values().length; i++) {
            var value = snapshot.values()[i];
            var name = EntryWriter.PART_KEYS.get(i).name();
            if (value != null) {
                values.put(name, name.equals(EntryWriter.MARKS) ? unordered(value) : hex.formatHex(value));
            }
        }
        // A snapshot omits the orphaned sequences that a drop has finished, so the stored tombstone is compared.
        values.put(
                EntryWriter.TOMBSTONE,
                hex.formatHex(Objects.requireNonNullElse(state.parts().serialize(EntryWriter.TOMBSTONE), new byte[0])));
        return values;
    }

    private static String unordered(byte[] array) {
        var in = new Unpacker(Unpooled.wrappedBuffer(array));
        var elements = new TreeSet<String>();
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            int start = in.offset();
            in.skip();
            elements.add(HexFormat.of().formatHex(array, start, in.offset()));
        }
        return elements.toString();
    }

    private static long wakeMillis(List<Entry> entries) {
        return WakeTime.of(entries.getLast().payload());
    }

    private static List<String> pending(List<Entry> entries) {
        return StateParts.read(entries).outbox().sequences().stream()
                .flatMap(each -> each.pending().stream())
                .map(OutboxEntry::id)
                .toList();
    }

    private static List<String> deadLetters(List<Entry> entries) {
        return StateParts.read(entries).outbox().sequences().stream()
                .flatMap(each -> each.deadLetters().stream())
                .map(each -> each.entry().id())
                .toList();
    }
}
