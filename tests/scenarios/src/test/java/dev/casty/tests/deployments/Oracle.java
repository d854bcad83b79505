package dev.casty.tests.deployments;

import dev.casty.tests.deployments.Finding.Kind;
import dev.casty.tests.deployments.Value.Fact;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Knows the acknowledged values of one actor, and judges what its releases read, refuse and store. Thread-safe. */
final class Oracle {
    private static final String FIELDS = "FIELDS";

    /** A message or an event that a release has stored. */
    private static final class Letter {
        final Carrier carrier;
        final Value value;
        final Program writer;

        /** The parts that an erasure has to have removed. */
        final Set<String> erased = new HashSet<>();

        boolean isDead;
        boolean isHandled;

        Letter(Carrier carrier, Value value, Program writer) {
            this.carrier = carrier;
            this.value = value;
            this.writer = writer;
        }

        /** Compares the ids. */
        boolean is(Value other) {
            return value.facts()
                    .subList(0, 2)
                    .equals(other.facts().stream().limit(2).toList());
        }
    }

    private final Releases releases;
    private final Set<String> sensitive;
    private final Set<String> added;
    private final List<String> history = new ArrayList<>();
    private final List<Letter> letters = new ArrayList<>();

    /** The sensitive strings that the fields have ever had, or that a refused write has offered. */
    private final Set<String> secrets = new HashSet<>();

    private Value state = Value.NONE;
    private boolean hasTriedErasure;
    private boolean isErased;
    private @Nullable Finding finding;

    Oracle(Releases releases) {
        this.releases = releases;
        sensitive = releases.sensitive();
        added = releases.added();
    }

    synchronized Value state() {
        return state;
    }

    synchronized boolean isErased() {
        return isErased;
    }

    synchronized Optional<Finding> finding() {
        return Optional.ofNullable(finding);
    }

    synchronized void note(String step) {
        history.add(step);
    }

    synchronized void report(Kind kind, String place, String detail) {
        if (finding == null) {
            finding = new Finding(releases, kind, place, detail, List.copyOf(history));
        }
    }

    // ---- fields

    synchronized void wrote(Value next, boolean isAcknowledged) {
        secrets.addAll(next.textsWithin(sensitive));
        if (isAcknowledged) {
            state = next;
        }
    }

    synchronized void read(Program reader, Value found) {
        compare(FIELDS, state, found, hiddenFrom(reader), Set.of());
    }

    /** A refusal is acceptable only from the old release, and must name the change or the field that it is about. */
    synchronized void refused(Program refuser, String message) {
        note("    refused: " + message);
        if (refuser.equals(releases.after()) || releases.changes().stream().noneMatch(Change::mayBeRefused)) {
            report(Kind.NEEDLESS_REFUSAL, FIELDS, message);
        } else if (releases.changedNames().stream()
                .noneMatch(each ->
                        Pattern.compile("\\b" + each + "\\b").matcher(message).find())) {
            report(Kind.UNNAMED_REFUSAL, FIELDS, message);
        }
    }

    // ---- messages and events

    /** Called before the handler runs, because a message may arrive before its sender's reply. */
    synchronized void sending(Carrier carrier, Value value, Program writer) {
        letters.add(new Letter(carrier, value, writer));
    }

    synchronized void notSent(Value value) {
        letters.removeIf(each -> each.is(value));
    }

    /** Judges a message that a handler has received, and returns whether the handler is to take it. */
    synchronized boolean received(Program reader, Value found, Set<Carrier> accepted) {
        var letter = letters.stream().filter(each -> each.is(found)).findFirst().orElse(null);
        if (letter == null) {
            report(Kind.WRONG_VALUE, "a message", "no acknowledged handler has sent " + found.facts());
            return true;
        }
        boolean isTaken = accepted.contains(letter.carrier);
        note("    " + (isTaken ? "handled " : "postponed ") + letter.carrier + " " + found.facts());
        compare(letter, reader, found);
        var ignored = new HashSet<>(releases.after().required);
        ignored.retainAll(hiddenFrom(reader));
        if (isTaken && !letter.value.textsWithin(ignored).isEmpty()) {
            report(Kind.REQUIRED_IGNORED, letter.carrier.name(), ignored.toString());
        }
        letter.isHandled |= isTaken;
        letter.isDead = !isTaken && letter.carrier.isGivenUp();
        return isTaken;
    }

    /** Notes that the dead letters are pending again. */
    synchronized void resending() {
        letters.forEach(each -> each.isDead = false);
    }

    synchronized boolean awaitsMessages() {
        return finding == null && unhandled().findAny().isPresent();
    }

    synchronized void requireHandled() {
        unhandled().forEach(each -> report(Kind.LOST_MESSAGE, each.carrier.name(), each.value.facts() + ""));
    }

    private Stream<Letter> unhandled() {
        return letters.stream().filter(each -> each.carrier != Carrier.EVENT && !each.isHandled);
    }

    synchronized void readEvents(Program reader, List<Value> found) {
        var events =
                letters.stream().filter(each -> each.carrier == Carrier.EVENT).toList();
        if (events.size() != found.size()) {
            report(Kind.WRONG_VALUE, Carrier.EVENT.name(), found.size() + " of " + events.size() + " are logged");
            return;
        }
        for (int i = 0; i < events.size(); i++) {
            compare(events.get(i), reader, found.get(i));
        }
    }

    // ---- erasure

    /** Even an erasure that fails may remove sensitive parts from events. */
    synchronized void erasing() {
        hasTriedErasure = true;
    }

    /** A value must be erased if the writing release or the erasing release marks it as sensitive. */
    synchronized void erased(Program eraser) {
        isErased = true;
        state = state.cleared(sensitive);
        for (var each : letters) {
            if (each.carrier == Carrier.EVENT || each.isDead) {
                each.erased.addAll(each.writer.sensitive);
                each.erased.addAll(eraser.sensitive);
            }
        }
    }

    /** Checks a dump right after the erasure, when pending messages may still have sensitive parts. */
    synchronized void dumped(Set<String> stored) {
        if (isErased) {
            requireAbsent(FIELDS, secrets, stored);
            letters.forEach(each -> requireAbsent(each.carrier.name(), each.value.textsWithin(each.erased), stored));
        }
    }

    /** Whether a dump has a sensitive part of any message. That is allowed until some time after the message is handled. */
    synchronized boolean findsMessageIn(Set<String> stored) {
        return finding == null
                && letters.stream()
                        .flatMap(each -> each.value.textsWithin(each.writer.sensitive).stream())
                        .anyMatch(stored::contains);
    }

    synchronized void requireMessagesGone(Set<String> stored) {
        letters.forEach(each ->
                requireAbsent("a handled " + each.carrier, each.value.textsWithin(each.writer.sensitive), stored));
    }

    /** Counts the sensitive strings of the fields that a dump has, which shows that a dump can find them. */
    synchronized long secretsIn(Set<String> stored) {
        return secrets.stream().filter(stored::contains).count();
    }

    private void requireAbsent(String place, Set<String> texts, Set<String> stored) {
        texts.stream()
                .filter(stored::contains)
                .sorted()
                .forEach(each -> report(Kind.NOT_ERASED, place, "the dump has " + each));
    }

    // ---- comparison

    /** Returns the parts that a release doesn't have, or whose values may have been dropped. */
    private Set<String> hiddenFrom(Program reader) {
        var hidden = new HashSet<>(releases.after().dropped.keySet());
        if (reader.equals(releases.before())) {
            hidden.addAll(added);
        }
        return hidden;
    }

    private void compare(Letter letter, Program reader, Value found) {
        var hidden = hiddenFrom(reader);
        var place = letter.carrier.name();
        found.facts().stream()
                .filter(each -> each.isWithin(letter.erased))
                .forEach(each -> report(Kind.NOT_ERASED, place, "a release has read " + each));
        compare(place, letter.value, found, hidden, hasTriedErasure ? sensitive : Set.of());
    }

    private void compare(String place, Value expected, Value found, Set<String> hidden, Set<String> mayBeMissing) {
        var missing = new ArrayList<>(expected.facts());
        missing.removeAll(found.facts());
        missing.removeIf(each -> each.isWithin(hidden) || each.isWithin(mayBeMissing));
        var surplus = new ArrayList<Fact>(found.facts());
        surplus.removeAll(expected.facts());
        surplus.removeIf(each -> each.isWithin(hidden));
        if (!missing.isEmpty() || !surplus.isEmpty()) {
            report(Kind.WRONG_VALUE, place, "missing " + missing + ", surplus " + surplus);
        }
    }
}
