package dev.casty.journal.tool;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.postgres.journal.TableReading;
import dev.casty.runtime.journal.JournalReport.EntryReport;
import dev.casty.runtime.journal.JournalReport.KeyReport;
import dev.casty.runtime.journal.JournalReport.Place;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A read-only view of a journal in PostgreSQL. */
final class TableContents implements Contents {
    /** States are fetched in pages, because commands usually read them in key order. */
    private static final int PAGE = 256;

    private final TableReading reading;
    private final Tables tables;
    private final SortedMap<String, KeyReport> keys = new TreeMap<>();
    /** The error of each unreadable state, by key. */
    private final SortedMap<String, String> damages = new TreeMap<>();

    private final Map<String, Stored> page = new HashMap<>();

    TableContents(TableReading reading, Tables tables) {
        this.reading = reading;
        this.tables = tables;
        for (var next = reading.keysAfter(""); !next.isEmpty(); next = reading.keysAfter(next.getLast())) {
            read(next);
            next.forEach(each -> keys.put(each, report(each, page.getOrDefault(each, new Stored(0, List.of())))));
        }
        reading.deleted().forEach((key, number) -> keys.put(key, deleted(key, number)));
    }

    private static KeyReport report(String key, Stored stored) {
        var entries = new ArrayList<EntryReport>();
        long number = stored.sequence() - stored.entries().size();
        for (var each : stored.entries()) {
            entries.add(new EntryReport(
                    key, each.kind(), ++number, List.of(new Place(0, entries.size(), each.payload().length))));
        }
        return new KeyReport(key, stored.sequence(), entries, 0);
    }

    private static KeyReport deleted(String key, long number) {
        var entry = new EntryReport(key, Entry.Kind.DELETION, number, List.of(new Place(0, 0, 0)));
        return new KeyReport(key, number, List.of(entry), 0);
    }

    private void read(List<String> wanted) {
        page.clear();
        try {
            var states = reading.read(wanted);
            for (int i = 0; i < wanted.size(); i++) {
                take(wanted.get(i), states.get(i));
            }
        } catch (JournalException e) {
            wanted.forEach(this::readAlone); // find out which one is damaged
        }
    }

    private void readAlone(String key) {
        try {
            take(key, reading.read(List.of(key)).getFirst());
        } catch (JournalException e) {
            damages.put(key, String.valueOf(e.getMessage()));
        }
    }

    private void take(String key, Stored stored) {
        page.put(key, stored);
        if (stored.entries().isEmpty()) {
            damages.put(key, "it has a row, and no entries");
        }
    }

    SortedMap<String, String> damages() {
        return damages;
    }

    /** Returns the number of entry rows that belong to no actor. */
    long strays() {
        return reading.strays();
    }

    @Override
    public Collection<KeyReport> keys() {
        return keys.values();
    }

    @Override
    public byte[] payload(EntryReport entry) {
        if (!page.containsKey(entry.key())) {
            read(keys.tailMap(entry.key()).values().stream()
                    .filter(each -> !each.state().isEmpty())
                    .limit(PAGE)
                    .map(KeyReport::key)
                    .toList());
        }
        var stored = page.get(entry.key());
        if (stored == null) {
            throw new JournalException(
                    damages.getOrDefault(entry.key(), "the state of " + entry.key() + " was deleted meanwhile"));
        }
        return stored.entries().get(entry.offset()).payload();
    }

    @Override
    public String where(EntryReport entry) {
        return "in the database";
    }

    @Override
    public int status(PrintStream out) {
        if (damages.isEmpty()) {
            return ExitStatus.OK;
        }
        out.println();
        out.println("The states of " + Text.count(damages.size(), "actor", "actors")
                + " are damaged. See `casty-journal" + " explain " + tables + "`.");
        return ExitStatus.DAMAGED;
    }

    @Override
    public void close() {
        reading.close();
    }
}
