package dev.casty.runtime.actor.delivery;

import org.jspecify.annotations.Nullable;

/**
 * The position of a delivery, by which its receiver recognizes duplicates and gaps.
 *
 * @param sequence the id of the sender's sequence
 * @param number the delivery's number in it; 0 in the request to close the sequence
 * @param previous the number that must have been handled first, or 0 if there is none. For a resent dead letter it is
 *     the negated number that the delivery had at first. In a request to close the sequence it holds flags
 * @param generation the journal generation in which the sender read its state; negative if it has none
 * @param terms null if the delivery was sent without any, or if it never reaches a handler
 * @param isGivenUp whether the sender is about to dead-letter the delivery. The receiver then doesn't handle it, and
 *     rejects every attempt that is still in transit
 * @param parking null unless the handler has a limit, and the sender can wait for it in storage
 * @param lostMillis how long ago an attempt without an outcome may have run, or 0 if there is none or the sender doesn't know
 */
public record DeliveryPosition(
        long sequence,
        long number,
        long previous,
        long generation,
        @Nullable DeliveryTerms terms,
        boolean isGivenUp,
        @Nullable ParkingOffer parking,
        long lostMillis) {
    private static final long MAY_WAIT = 1;
    private static final long NO_COPIES = 2;

    public DeliveryPosition(long sequence, long number, long previous, long generation) {
        this(sequence, number, previous, generation, null);
    }

    public DeliveryPosition(long sequence, long number, long previous, long generation, @Nullable DeliveryTerms terms) {
        this(sequence, number, previous, generation, terms, false, null, 0);
    }

    /** Whether the receiver must not be created for this delivery. */
    public boolean isToExisting() {
        return terms != null && terms.kind() == DeliveryTerms.Kind.TO_EXISTING;
    }
    /** Returns the position of the request to close a sequence. */
    public static DeliveryPosition closing(long sequence, long generation) {
        return closing(sequence, generation, false, true);
    }

    /** Like {@link #closing(long, long)}, with the results of {@link #mayWait} and {@link #mayHaveCopies}. */
    public static DeliveryPosition closing(long sequence, long generation, boolean mayWait, boolean mayHaveCopies) {
        return new DeliveryPosition(
                sequence, 0, (mayWait ? MAY_WAIT : 0) | (mayHaveCopies ? 0 : NO_COPIES), generation);
    }

    /** Whether this is a request to close the sequence that may wait for the receiver's next journal entry. */
    public boolean mayWait() {
        return number == 0 && (previous & MAY_WAIT) != 0;
    }

    /**
     * Whether a delivery may still arrive after this request to close its sequence. A sender that rules that out relies
     * on having the receiver's journal, so its word doesn't count if only one of the two has a generation.
     */
    public boolean mayHaveCopies(long receiverGeneration) {
        return (previous & NO_COPIES) == 0 || (generation >= 0) != (receiverGeneration >= 0);
    }

    /**
     * Whether the sender and a receiver of the given generation disagree about lost commits. The message may then come
     * from a lost change, or the receiver's mark for it may be lost, so it must be neither handled nor confirmed.
     */
    public boolean crossesGenerations(long receiverGeneration) {
        return generation >= 0 && receiverGeneration >= 0 && generation != receiverGeneration;
    }

    /** Returns the delivery id, which is the same in every attempt. */
    public String id() {
        return id(sequence, previous < 0 ? -previous : number);
    }

    /** Whether a string is the id of a delivery in a sequence. */
    public static boolean isIdIn(String id, long sequence) {
        return id.startsWith(Long.toHexString(sequence) + "-") && id.indexOf(' ') < 0;
    }

    public static String id(long sequence, long firstNumber) {
        return Long.toHexString(sequence) + "-" + firstNumber;
    }
}
