package dev.casty.spi;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The names of the actors that a sorted stream has returned. Not thread-safe.
 *
 * <p>A name is stored as 127 bits of its SHA-256 digest, in a table with linear probing, so it takes 21 to 43 bytes however
 * long it is. A collision would skip an actor, which is why the digest is cryptographic: names often come from users.
 */
final class SeenNames {
    /** This many names need a table of 256 MiB. */
    static final int MAX_NAMES = 10_000_000;

    private static final int INITIAL_SLOTS = 64;

    private final MessageDigest sha256;
    private final int limit;

    /** Each slot has the two halves of a digest. The second half is odd, so zero marks a free slot. */
    private long[] table = new long[2 * INITIAL_SLOTS];

    private int size;

    SeenNames(int limit) {
        this.limit = limit;
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM must support SHA-256", e);
        }
    }

    /**
     * Adds a name, and returns whether it is new.
     *
     * @throws IllegalStateException if a new name exceeds the limit
     */
    boolean add(String name) {
        // UTF-8 would map all unpaired surrogates to one byte.
        var chars = ByteBuffer.allocate(Character.BYTES * name.length());
        chars.asCharBuffer().put(name);
        var digest = ByteBuffer.wrap(sha256.digest(chars.array()));
        long first = digest.getLong();
        long second = digest.getLong() | 1;
        if (table[indexOf(first, second) + 1] != 0) {
            return false;
        } else if (size == limit) {
            throw new IllegalStateException("a sorted stream must have at most " + limit
                    + " rows, because it remembers the actors that it has returned. Remove the order, add a filter, or"
                    + " read pages");
        }
        put(first, second);
        if (++size > table.length / 2 * 3 / 4) {
            grow();
        }
        return true;
    }

    /** Returns the index of the slot that has a digest, or else of the free slot where it belongs. */
    private int indexOf(long first, long second) {
        int mask = table.length - 2;
        int index = (int) first & mask;
        while (table[index + 1] != 0 && (table[index] != first || table[index + 1] != second)) {
            index = (index + 2) & mask;
        }
        return index;
    }

    private void put(long first, long second) {
        int index = indexOf(first, second);
        table[index] = first;
        table[index + 1] = second;
    }

    private void grow() {
        var old = table;
        table = new long[2 * old.length];
        for (int index = 0; index < old.length; index += 2) {
            if (old[index + 1] != 0) {
                put(old[index], old[index + 1]);
            }
        }
    }
}
