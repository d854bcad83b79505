package dev.casty.postgres.journal.batch;

import dev.casty.journal.Claim;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.QueryableState;
import dev.casty.journal.SharedJournal;
import dev.casty.journal.SupersededException;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.runtime.storage.tenure.SequenceConflictException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive journal entries of one key, which are written atomically. The runs that a {@link JointCommit} spans form
 * a unit, which is written or refused as a whole.
 */
public final class EntryRun {
    private static final int MAX_KEY_BYTES = 2_000;
    /** The end of the year 9999. A later wake time counts as never. */
    private static final long LATEST_MILLIS = 253_402_300_799_000L;

    private final String key;
    private final @Nullable Claim claim;
    private final long expected;
    private final PendingEntry first;
    private long sequence;
    private boolean clears;
    private boolean snapshot;
    private final List<byte[]> payloads = new ArrayList<>(1);
    private long payloadBytes;
    private long wakeMillis = WakeTime.NEVER;
    private @Nullable QueryableState queryableState;
    private boolean changesQueryableState;
    private Attachments attachments = Attachments.NONE;
    private @Nullable JournalException refusal;
    /** All runs of this run's unit, or null if there are no others. */
    private @Nullable List<EntryRun> unit;

    private EntryRun(PendingEntry first) {
        key = first.key();
        claim = first.claim();
        expected = first.sequence() - 1;
        sequence = expected;
        this.first = first;
    }

    /** Groups entries into runs. Each entry either joins a run or is refused. */
    public static List<EntryRun> of(List<PendingEntry> entries) {
        var runs = new LinkedHashMap<String, EntryRun>();
        for (var entry : entries) {
            var problem = problem(entry);
            if (problem != null) {
                entry.refuse(new JournalException(problem));
                continue;
            }
            var run = runs.get(entry.key());
            if (run == null || run.isOlderThan(entry)) {
                run = new EntryRun(entry);
                runs.put(entry.key(), run);
            }
            if (run.isNext(entry)) {
                run.add(entry);
            } else {
                entry.refuse(outOfSequence(entry.sequence(), entry.key(), run.sequence));
            }
        }
        for (var entry : entries) {
            var joint = entry.joint();
            if (joint != null && joint.entries().getFirst() == entry) {
                unite(joint.entries());
            }
        }
        return List.copyOf(runs.values());
    }

    /** Joins the units of the entries' runs, and refuses the result if any of the entries has been refused. */
    private static void unite(List<PendingEntry> entries) {
        var united = entries.stream()
                .map(PendingEntry::run)
                .filter(Objects::nonNull)
                .flatMap(each -> each.unit().stream())
                .distinct()
                .toList();
        united.forEach(each -> each.unit = united);
        entries.stream()
                .map(PendingEntry::refusal)
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(cause -> united.forEach(each -> each.refuse(cause)));
    }

    private List<EntryRun> unit() {
        return unit == null ? List.of(this) : unit;
    }

    /** Splits accepted runs into two batches without splitting a unit. Returns only one if they are a single unit. */
    public static List<List<EntryRun>> bisect(List<EntryRun> runs) {
        var units = runs.stream().map(EntryRun::unit).distinct().toList();
        int middle = units.size() / 2;
        return Stream.of(units.subList(0, middle), units.subList(middle, units.size()))
                .filter(half -> !half.isEmpty())
                .map(half -> half.stream().flatMap(List::stream).toList())
                .toList();
    }

    /** Refuses this run if the entry has another claim, because the range then has a new token. */
    private boolean isOlderThan(PendingEntry entry) {
        if (Objects.equals(claim, entry.claim())) {
            return false;
        }
        refuse(new SupersededException("entry " + sequence + " of " + key + " has the claim " + claim
                + ", and the one after it has " + entry.claim()));
        return true;
    }

    private static @Nullable String problem(PendingEntry entry) {
        return entry.sequence() < 1
                ? "entry " + entry.sequence() + " of " + entry.key()
                        + " is invalid: sequence numbers must be at least 1"
                : keyProblem(entry.key());
    }

    /** Returns why PostgreSQL can't store this key, or null if it can. */
    public static @Nullable String keyProblem(String key) {
        int bytes = TextLimits.utf8Length(key);
        if (bytes < 0) {
            return "the key " + key.replace("\0", "\\0") + " can't be stored in PostgreSQL, because it contains U+0000"
                    + " or an unpaired surrogate";
        }
        return bytes <= MAX_KEY_BYTES
                ? null
                : "the key " + key + " must have at most " + MAX_KEY_BYTES + " bytes, but has " + bytes
                        + ". Give the actor or its ancestors shorter names";
    }

    private static JournalException outOfSequence(long sequence, String key, long last) {
        return new JournalException("entry " + sequence + " of " + key + " does not follow the last one, " + last
                + ": an earlier entry was refused, or another process writes this key");
    }

    private boolean isNext(PendingEntry entry) {
        return entry.sequence() == sequence + 1 || entry.sequence() == 1 && isDeleted();
    }

    private void add(PendingEntry entry) {
        var payload = entry.finish();
        entry.assignTo(this);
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
        attachments = attachments.then(entry.attachments());
        var state = entry.queryableState();
        if (state != null || entry.kind() == Kind.DELETION) {
            queryableState = QueryableState.DELETED.equals(state) ? null : state;
            changesQueryableState = true;
        }
    }

    public String key() {
        return key;
    }

    /** Returns the range and its owner's token, or null if the key has no range. */
    @Nullable
    Claim claim() {
        return claim;
    }

    /** Returns the range, or -1 if there is none. */
    public int range() {
        return claim == null ? -1 : claim.range();
    }

    /**
     * Returns the range for a new row, or -1. It depends only on the key, so that it doesn't matter whether a cluster
     * has created the row. Earlier releases of a single process expect no range on their own keys.
     */
    int storedRange() {
        if (key.startsWith("/")) {
            return -1;
        }
        return claim == null ? SharedJournal.rangeOf(key) : claim.range();
    }

    /** Returns the fencing token, or 0 if there is no range. */
    public long token() {
        return claim == null ? 0 : claim.token();
    }

    /** Returns the sequence number that the last stored entry must have. */
    long expected() {
        return expected;
    }

    /** Returns the sequence number of the last entry of this run. */
    public long sequence() {
        return sequence;
    }

    /** See {@link dev.casty.runtime.storage.commit.CommitEntry#isOutdated}. */
    public boolean isOutdated() {
        return first.isOutdated();
    }

    /** Returns whether this run replaces all stored entries. */
    boolean clears() {
        return clears;
    }

    boolean isSnapshot() {
        return snapshot;
    }

    boolean isDeleted() {
        return clears && payloads.isEmpty();
    }

    /** Returns the new queryable state, or null if its row must be removed. */
    @Nullable
    QueryableState queryableState() {
        return queryableState;
    }

    Attachments attachments() {
        return attachments;
    }

    /** Returns the requests that this run answers. */
    public List<RequestRow> requests() {
        return attachments.requests();
    }

    boolean changesQueryableState() {
        return changesQueryableState;
    }

    /**
     * Drops the JSON of a queryable state that the database has refused, or the whole row if the JSON is already gone.
     * Returns false if there is nothing left to drop.
     */
    public boolean reduceQueryableState() {
        var state = queryableState;
        if (state == null) {
            return false;
        }
        queryableState = state.json() == null ? null : new QueryableState(state.type(), state.behavior(), null);
        return true;
    }

    /** Returns the number of entries to store. */
    int entries() {
        return payloads.size();
    }

    /** Returns the approximate size. */
    public long bytes() {
        return key.length() + payloadBytes;
    }

    /** Returns whether the joined payloads, with a length before each, need no {@link PayloadChunks}. */
    boolean fitsInOneRow() {
        return payloadBytes + (long) Integer.BYTES * payloads.size() <= PayloadChunks.BYTES;
    }

    /** Returns the joined payloads. */
    byte[] payload() {
        return Payloads.join(payloads);
    }

    /** Returns the wake time in epoch milliseconds: 0 if it is held in memory, and -1 if there is none. */
    long wakeMillis() {
        return wakeMillis > LATEST_MILLIS ? -1 : wakeHeldUntilMillis() == 0 ? storable(wakeMillis) : 0;
    }

    /** See {@link Attachments#wakeHeldUntilMillis}. */
    public long wakeHeldUntilMillis() {
        return attachments.wakeHeldUntilMillis();
    }

    /** Returns the nearest time that the database can store. */
    public static long storable(long millis) {
        return Math.clamp(millis, 1, LATEST_MILLIS);
    }

    /** {@code isExpected} says whether processes take turns at the journal, so that this is no reason to give the actor up. */
    public void refuseAsOutOfSequence(boolean isExpected) {
        var text = "entry " + (expected + 1) + " of " + key
                + " does not follow the last one that the database has: an earlier entry was refused, or another"
                + " process writes this key";
        refuse(isExpected ? new SequenceConflictException(text) : new JournalException(text));
    }

    public void refuseAsOutdated() {
        refuse(new SequenceConflictException("entry " + (expected + 1) + " of " + key
                + " was not written: an earlier entry was refused, or another instance is running this actor"));
    }

    public void refuseAsSuperseded() {
        refuse(new SupersededException("entry " + (expected + 1) + " of " + key + " has the " + claim
                + ", and its range was given another token since: another node owns the actor"));
    }

    /** Refuses this run if its token is from an earlier generation. */
    public void requireGeneration(long generation) {
        if (claim != null && claim.token() < generation) {
            refuse(new SupersededException("entry " + (expected + 1) + " of " + key + " has the " + claim
                    + ", which is from before generation " + generation + ": the database may have lost commits"));
        }
    }

    public boolean isAccepted() {
        return refusal == null;
    }

    /** Refuses this run, and with it the rest of its unit. */
    public void refuse(JournalException cause) {
        refusal = cause;
        for (var each : unit()) {
            each.refusal = each.refusal == null ? cause : each.refusal;
        }
    }

    @Nullable
    JournalException refusal() {
        return refusal;
    }
}
