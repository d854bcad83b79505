package dev.casty.postgres.journal.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.casty.journal.Claim;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.QueryableState;
import dev.casty.journal.SharedJournal;
import dev.casty.journal.SupersededException;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.host.SequenceConflictException;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.runtime.storage.request.RequestRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The consecutive entries of one key in a {@link CommitBatch}, which are written together. */
public final class EntryRun {
    private static final int MAX_KEY_BYTES = 2_000;
    /** The end of the year 9999. A later wake time counts as never. */
    private static final long LATEST_MILLIS = 253_402_300_799_000L;

    private final String key;
    private final @Nullable Claim claim;
    private final long expected;
    private final BooleanSupplier isOutdated;
    private final List<PendingCommit> commits = new ArrayList<>(1);
    private long sequence;
    private boolean clears;
    private boolean snapshot;
    private final List<byte[]> payloads = new ArrayList<>(1);
    private long payloadBytes;
    private long wakeMillis = WakeTime.NEVER;
    private @Nullable QueryableState queryableState;
    private boolean changesQueryableState;
    private Attachments attachments = Attachments.NONE;
    private long lastHoldMillis;

    EntryRun(CommitEntry first) {
        key = first.key();
        claim = first.claim();
        expected = first.sequence() - 1;
        sequence = expected;
        isOutdated = first.isOutdated();
    }

    /** Refuses this run if the entry has another claim, because the range then has a new token. */
    boolean refuseIfSupersededBy(CommitEntry entry) {
        if (Objects.equals(claim, entry.claim())) {
            return false;
        }
        refuse(new SupersededException("entry " + sequence + " of " + key + " has the claim " + claim
                + ", and the one after it has " + entry.claim()));
        return true;
    }

    /** Returns why the entry can't be the next one of this run, or null if it can. */
    private @Nullable String problem(CommitEntry entry) {
        if (entry.sequence() < 1) {
            return "entry " + entry.sequence() + " of " + key + " is invalid: sequence numbers must be at least 1";
        } else if (entry.sequence() == sequence + 1 || (entry.sequence() == 1 && isDeleted())) {
            return keyProblem(key);
        }
        return "entry " + entry.sequence() + " of " + key + " does not follow the last one, " + sequence
                + ": an earlier entry was refused, or another process writes this key";
    }

    /** Returns why PostgreSQL can't store this key, or null if it can. */
    public static @Nullable String keyProblem(String key) {
        var encoded = key.getBytes(UTF_8);
        int bytes = encoded.length;
        // Encoding replaces an unpaired surrogate.
        if (key.indexOf(0) >= 0 || !key.equals(new String(encoded, UTF_8))) {
            return "the key " + key.replace("\0", "\\0") + " can't be stored in PostgreSQL, because it contains U+0000"
                    + " or an unpaired surrogate";
        }
        return bytes <= MAX_KEY_BYTES
                ? null
                : "the key " + key + " must have at most " + MAX_KEY_BYTES + " bytes, but has " + bytes
                        + ". Give the actor or its ancestors shorter names";
    }

    /** Appends a sealed entry, or refuses its commit. */
    void add(CommitEntry entry, PendingCommit commit) {
        commits.add(commit);
        var problem = problem(entry);
        if (problem == null) {
            append(entry);
        } else {
            commit.refuse(new JournalException(problem));
        }
    }

    private void append(CommitEntry entry) {
        var payload = entry.content().finish();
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
        attachments = attachments.then(entry.content().attachments());
        lastHoldMillis = wakeHeldUntilMillis() == 0 ? lastHoldMillis : wakeHeldUntilMillis();
        var state = entry.content().queryableState();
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
     * has created the row. The keys in the layout of a single process have no range.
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

    /** Returns the size of the payloads with a length before each. */
    long maxJoinedBytes() {
        return payloadBytes + (long) Integer.BYTES * payloads.size();
    }

    /** Returns whether the joined payloads need no {@link PayloadChunks}. */
    boolean fitsInOneRow() {
        return maxJoinedBytes() <= PayloadChunks.BYTES;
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

    /** Returns the last nonzero {@link #wakeHeldUntilMillis} of any entry, because the later entries may be refused. */
    public long lastHoldMillis() {
        return lastHoldMillis;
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
        commits.getFirst().refuse(isExpected ? new SequenceConflictException(text) : new JournalException(text));
    }

    /** See {@link CommitEntry#isOutdated}. */
    public void refuseIfOutdated() {
        if (isOutdated.getAsBoolean()) {
            refuse(new SequenceConflictException("entry " + (expected + 1) + " of " + key
                    + " was not written: an earlier entry was refused, or another instance is running this actor"));
        }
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

    /** Returns whether none of the commits with an entry in this run has been refused. */
    public boolean isAccepted() {
        for (var each : commits) {
            if (each.refusal() != null) {
                return false;
            }
        }
        return true;
    }

    void refuse(JournalException cause) {
        commits.forEach(each -> each.refuse(cause));
    }
}
