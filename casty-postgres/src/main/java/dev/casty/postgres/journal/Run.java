package dev.casty.postgres.journal;

import dev.casty.journal.Claim;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.QueryableState;
import dev.casty.journal.SupersededException;
import dev.casty.journal.WakeTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Entries of one key that follow each other and are written together: all or none. */
final class Run {
    private static final int MAX_KEY_BYTES = 2_000;
    /** The year 9999: nobody waits longer. */
    private static final long LATEST_MILLIS = 253_402_300_799_000L;

    private final String key;
    private final @Nullable Claim claim;
    private final long expected;
    private long sequence;
    private boolean clears;
    private boolean snapshot;
    private final List<byte[]> payloads = new ArrayList<>(1);
    private long payloadBytes;
    private long wakeMillis = WakeTime.NEVER;
    private @Nullable QueryableState queryableState;
    private boolean changesQueryableState;
    private @Nullable JournalException refusal;

    private Run(Appended first) {
        key = first.key();
        claim = first.claim();
        expected = first.sequence() - 1;
        sequence = expected;
    }

    /** The runs of these entries, each of which knows then to which it belongs, or why it belongs to none. */
    static List<Run> of(List<Appended> entries) {
        var runs = new LinkedHashMap<String, Run>();
        for (var entry : entries) {
            var problem = problem(entry);
            if (problem != null) {
                entry.refuse(new JournalException(problem));
                continue;
            }
            var run = runs.get(entry.key());
            if (run == null || run.isOlderThan(entry)) {
                run = new Run(entry);
                runs.put(entry.key(), run);
            }
            if (run.isNext(entry)) {
                run.add(entry);
            } else {
                entry.refuse(misplaced(entry.sequence(), entry.key(), run.sequence));
            }
        }
        return List.copyOf(runs.values());
    }

    /** Whether the range was given another token meanwhile: then nothing of this can be written any more. */
    private boolean isOlderThan(Appended entry) {
        if (Objects.equals(claim, entry.claim())) {
            return false;
        }
        refuse(new SupersededException("entry " + sequence + " of " + key + " has the claim " + claim
                + ", and the one after it has " + entry.claim()));
        return true;
    }

    private static @Nullable String problem(Appended entry) {
        var key = entry.key();
        int bytes = Texts.utf8Length(key);
        if (bytes < 0) {
            return "the key " + key + " can't be written to PostgreSQL: it has a character 0, or half of one";
        } else if (bytes > MAX_KEY_BYTES) {
            return "the key " + key + " has " + bytes + " bytes, and " + MAX_KEY_BYTES
                    + " are the most: give the actor, and those above it, shorter names";
        }
        return entry.sequence() < 1
                ? "entry " + entry.sequence() + " of " + key + " has no number: the first one has 1"
                : null;
    }

    private static JournalException misplaced(long sequence, String key, long last) {
        return new JournalException("entry " + sequence + " of " + key + " does not follow the last one, " + last
                + ": another one was refused, or somebody else writes this key");
    }

    private boolean isNext(Appended entry) {
        return entry.sequence() == sequence + 1 || entry.sequence() == 1 && isDeleted();
    }

    private void add(Appended entry) {
        var payload = entry.finish();
        entry.joins(this);
        sequence = entry.sequence();
        wakeMillis = WakeTime.of(payload);
        if (entry.kind() != Kind.CHANGE) {
            payloads.clear();
            payloadBytes = 0;
            clears = true;
            snapshot = entry.kind() == Kind.SNAPSHOT;
        }
        if (entry.kind() != Kind.DELETION) {
            payloads.add(payload);
            payloadBytes += payload.length;
        }
        var state = entry.queryableState();
        if (state != null || entry.kind() == Kind.DELETION) {
            queryableState = QueryableState.DELETED.equals(state) ? null : state;
            changesQueryableState = true;
        }
    }

    String key() {
        return key;
    }

    /** The range, with the token of its owner; null if it has none. */
    @Nullable
    Claim claim() {
        return claim;
    }

    /** The range; -1 if it has none. */
    int range() {
        return claim == null ? -1 : claim.range();
    }

    /** That of the range; 0 if it has none. */
    long token() {
        return claim == null ? 0 : claim.token();
    }

    /** The number that the last entry has to have. */
    long expected() {
        return expected;
    }

    /** The number of the last entry afterwards. */
    long sequence() {
        return sequence;
    }

    /** Whether nothing that was written before counts any more. */
    boolean clears() {
        return clears;
    }

    /** Whether the first payload is a whole state. */
    boolean isSnapshot() {
        return snapshot;
    }

    boolean isDeleted() {
        return clears && payloads.isEmpty();
    }

    /** The readable state that it leads to; null if there is to be none. */
    @Nullable
    QueryableState queryableState() {
        return queryableState;
    }

    /** Whether that is another one than before, or none any more. */
    boolean changesQueryableState() {
        return changesQueryableState;
    }

    /** Keeps less of the readable state, since the database does not take it: first the class without the state, then nothing. False if there is nothing to leave out. */
    boolean reduceQueryableState() {
        var state = queryableState;
        if (state == null) {
            return false;
        }
        queryableState = state.json() == null ? null : new QueryableState(state.type(), state.behavior(), null);
        return true;
    }

    /** How many entries there are to keep. */
    int entries() {
        return payloads.size();
    }

    /** What it takes, about. */
    long bytes() {
        return key.length() + payloadBytes;
    }

    /** All of them. */
    byte[] payload() {
        return Payloads.join(payloads);
    }

    /** When the actor is to be woken, in milliseconds since 1970; 0 if never. */
    long wakeMillis() {
        return wakeMillis > LATEST_MILLIS ? 0 : possible(wakeMillis);
    }

    /** The nearest time that the database can keep. */
    static long possible(long millis) {
        return Math.clamp(millis, 1, LATEST_MILLIS);
    }

    /** The database has another last entry. */
    void refuseForNumber() {
        refuse(new JournalException("entry " + (expected + 1) + " of " + key
                + " does not follow the last one that the database has: another one was refused, or somebody else"
                + " writes this key"));
    }

    /** The range has another token. */
    void refuseForClaim() {
        refuse(new SupersededException("entry " + (expected + 1) + " of " + key + " has the " + claim
                + ", and its range was given another token since: another node owns the actor"));
    }

    void refuse(JournalException cause) {
        refusal = cause;
    }

    @Nullable
    JournalException refusal() {
        return refusal;
    }
}
