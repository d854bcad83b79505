package dev.casty.cluster.replication;

import dev.casty.journal.Entry;
import java.util.ArrayList;
import java.util.List;

/**
 * One replica's copy of an actor's state.
 *
 * @param head the position of its last entry
 * @param entries the journal entries that make up the state, oldest first; empty if the actor was deleted
 */
public record Copy(Head head, List<Entry> entries) {
    /** The state of a key that was never written. */
    public static final Copy NOTHING = new Copy(Head.NONE, List.of());

    /** The maximum size of a chunk, unless it consists of a single larger entry. */
    private static final int PIECE_BYTES = 128 * 1024;

    public Copy {
        entries = List.copyOf(entries);
    }

    /** Splits the entries into chunks that fit in a message. Returns at least one. */
    List<List<Entry>> pieces() {
        var pieces = new ArrayList<List<Entry>>();
        var piece = new ArrayList<Entry>();
        int bytes = 0;
        for (var each : entries) {
            if (!piece.isEmpty() && bytes + each.payload().length > PIECE_BYTES) {
                pieces.add(piece);
                piece = new ArrayList<>();
                bytes = 0;
            }
            piece.add(each);
            bytes += each.payload().length;
        }
        pieces.add(piece);
        return pieces;
    }
}
