package dev.casty.journal.tool.location;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.postgres.journal.TableSnapshot;
import dev.casty.postgres.journal.query.CheckedState;
import dev.casty.runtime.storage.file.offline.JournalReport.EntryReport;
import dev.casty.runtime.storage.file.offline.JournalReport.KeyReport;
import dev.casty.runtime.storage.file.offline.JournalReport.RecordLocation;
import dev.casty.runtime.storage.readmodel.LogRecord;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A read-only view of a journal in PostgreSQL. */
public final class DatabaseView implements JournalView {
    /** States are fetched in pages, because commands usually read them in key order. */
    private static final int PAGE_SIZE = 256;

    private final TableSnapshot reading;
    private final DatabaseLocation location;
    private final SortedMap<String, KeyReport> keys = new TreeMap<>();
    /** The error of each unreadable state, by key. */
    private final SortedMap<String, String> errors = new TreeMap<>();

    /** Why each state with a gap in its sequence numbers may be incomplete, by key. */
    private final SortedMap<String, String> doubts = new TreeMap<>();

    private final Map<String, Stored> page = new HashMap<>();

    DatabaseView(TableSnapshot reading, DatabaseLocation location) {
        this.reading = reading;
        this.location = location;
        try (var step = location.progress().begin("reading " + location, "keys", 0)) {
            for (var next = reading.keysAfter(""); !next.isEmpty(); next = reading.keysAfter(next.getLast())) {
                addReports(next);
                step.advance(next.size());
            }
        }
        reading.deleted().forEach((key, number) -> keys.put(key, deleted(key, number)));
        addReports(reading.orphanedKeys());
    }

    private void addReports(List<String> names) {
        var unread = names;
        while (!unread.isEmpty()) {
            int count = read(unread);
            for (var each : unread.subList(0, count)) {
                keys.put(each, report(each, page.getOrDefault(each, new Stored(0, List.of()))));
            }
            unread = unread.subList(count, unread.size());
        }
    }

    private static KeyReport report(String key, Stored stored) {
        var entries = new ArrayList<EntryReport>();
        long number = Math.max(0, stored.sequence() - stored.entries().size());
        for (var each : stored.entries()) {
            entries.add(new EntryReport(
                    key, each.kind(), ++number, List.of(new RecordLocation(0, entries.size(), each.payload().length))));
        }
        return new KeyReport(key, stored.sequence(), entries, 0);
    }

    private static KeyReport deleted(String key, long number) {
        var entry = new EntryReport(key, Entry.Kind.DELETION, number, List.of(new RecordLocation(0, 0, 0)));
        return new KeyReport(key, number, List.of(entry), 0);
    }

    /** Replaces the page with the states of the first keys, and returns how many keys it has tried. */
    private int read(List<String> wanted) {
        page.clear();
        try {
            var states = reading.readLeading(wanted);
            for (int i = 0; i < states.size(); i++) {
                cache(states.get(i));
            }
            return states.size();
        } catch (JournalException _) {
            readAlone(wanted.getFirst()); // find out whether this is the damaged one
            return 1;
        }
    }

    private void readAlone(String key) {
        try {
            cache(reading.inspect(key));
        } catch (JournalException e) {
            errors.put(key, String.valueOf(e.getMessage()));
        }
    }

    private void cache(CheckedState state) {
        page.put(state.key(), state.remains());
        var damage = state.damage();
        var doubt = state.doubt();
        if (damage != null) {
            errors.put(state.key(), damage);
        } else if (doubt != null) {
            doubts.put(state.key(), doubt);
        }
    }

    public SortedMap<String, String> errors() {
        return errors;
    }

    public SortedMap<String, String> doubts() {
        return doubts;
    }

    @Override
    public Optional<String> incompleteness(String key) {
        return Optional.ofNullable(errors.getOrDefault(key, doubts.get(key)));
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
                    .limit(PAGE_SIZE)
                    .map(KeyReport::key)
                    .toList());
        }
        var stored = page.get(entry.key());
        if (stored == null) {
            throw new JournalException(
                    errors.getOrDefault(entry.key(), "the state of " + entry.key() + " was deleted meanwhile"));
        }
        return stored.entries().get(entry.offset()).payload();
    }

    @Override
    public String describeLocation(EntryReport entry) {
        return "in the database";
    }

    @Override
    public NewestRequests requests(String key, int limit) {
        var requests = new NewestRequests(limit);
        reading.forEachRequest(key, requests);
        return requests;
    }

    @Override
    public List<LogRecord> eventsBefore(String key, long id, int limit) {
        return reading.eventsBefore(key, id, limit);
    }

    @Override
    public int reportDamage(PrintStream out) {
        if (errors.isEmpty()) {
            return ExitStatus.OK;
        }
        out.println();
        out.println("The states of " + Text.count(errors.size(), "actor", "actors") + " are damaged. See `casty-journal"
                + " explain " + location + "`.");
        return ExitStatus.DAMAGED;
    }

    @Override
    public void close() {
        reading.close();
    }
}
