package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.format.StateEncoder;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The record of a deletion that had to leave something behind: deduplication marks, pending deliveries or dead letters.
 * It is stored in snapshots only. The first write of the next incarnation is a snapshot, which ends the deletion.
 */
final class Tombstone implements StatePart {
    private static final int FLAGS = 2;

    private boolean isDeleted;
    private boolean isPermanent;
    /** The sequences whose deliveries were made by a deleted incarnation. */
    private final Set<Long> orphans = new TreeSet<>();

    /** Whether no incarnation has written anything since the deletion. */
    boolean isDeleted() {
        return isDeleted;
    }

    /** Whether the tombstone stays, because a descendant's reminder would otherwise recreate the actor. */
    boolean isPermanent() {
        return isPermanent;
    }

    /** Whether a sequence belongs to a deleted incarnation, whose replies must not reach a later one. */
    boolean isOrphan(DeliverySequence sequence) {
        return orphans.contains(sequence.id());
    }

    void delete(boolean permanently, Collection<DeliverySequence> sequences) {
        isDeleted = true;
        isPermanent = permanently;
        sequences.forEach(each -> orphans.add(each.id()));
    }

    void beginIncarnation() {
        isDeleted = false;
        isPermanent = false;
    }

    /** Removes the orphans that can no longer receive a reply. */
    void retainOrphans(Collection<DeliverySequence> sequences) {
        orphans.retainAll(sequences.stream()
                .filter(each -> !each.isDone())
                .map(DeliverySequence::id)
                .collect(Collectors.toSet()));
    }

    @Override
    public void load(Unpacker in) {
        int size = in.unpackArrayHeader();
        isDeleted = in.unpackBoolean();
        isPermanent = in.unpackBoolean();
        for (int left = size - FLAGS; left > 0; left--) {
            orphans.add(in.unpackLong());
        }
    }

    @Override
    public byte @Nullable [] change(StateEncoder encoder) {
        return null;
    }

    @Override
    public void accept() {}

    @Override
    public void rollBack() {}

    @Override
    public byte @Nullable [] snapshot(StateEncoder encoder) {
        return isDeleted || !orphans.isEmpty() ? encoder.encodeAll(List.of(this), Tombstone::write) : null;
    }

    private void write(Packer out) {
        out.packArrayHeader(FLAGS + orphans.size());
        out.packBoolean(isDeleted);
        out.packBoolean(isPermanent);
        orphans.forEach(out::packLong);
    }
}
