package dev.casty.cluster.sharedjournal.identity;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The published identities in their stored form: a line of text for each process, least recently renewed first. */
record IdentityList(List<Entry> entries) {
    static final IdentityList EMPTY = new IdentityList(List.of());

    /** The limit of a register, which holds about 700 entries. */
    private static final int MAX_BYTES = 64 << 10;

    private static final int FIELDS = 3;

    /**
     * The identity of one process.
     *
     * @param renewal differs after each renewal
     */
    record Entry(String fingerprint, String address, String renewal) {
        private String line() {
            return fingerprint + " " + address + " " + renewal + "\n";
        }
    }

    /** Skips malformed lines, which the next write removes. Their processes publish their identities again. */
    static IdentityList decode(byte[] value) {
        return new IdentityList(new String(value, StandardCharsets.US_ASCII)
                .lines()
                .map(line -> line.split(" ", FIELDS))
                .filter(fields -> fields.length == FIELDS)
                .map(fields -> new Entry(fields[0], fields[1], fields[2]))
                .toList());
    }

    byte[] encode() {
        return entries.stream().map(Entry::line).collect(Collectors.joining()).getBytes(StandardCharsets.US_ASCII);
    }

    Optional<Entry> find(String fingerprint) {
        return entries.stream()
                .filter(each -> each.fingerprint().equals(fingerprint))
                .findFirst();
    }

    /** Returns the list with this entry at its end, and without the expired ones and the oldest that don't fit. */
    IdentityList with(Entry own, Predicate<Entry> isExpired) {
        var kept = new ArrayDeque<>(List.of(own));
        int bytes = own.line().length();
        for (var each : entries.reversed()) {
            if (!each.fingerprint().equals(own.fingerprint()) && !isExpired.test(each)) {
                bytes += each.line().length();
                if (bytes > MAX_BYTES) {
                    break;
                }
                kept.addFirst(each);
            }
        }
        return new IdentityList(List.copyOf(kept));
    }
}
