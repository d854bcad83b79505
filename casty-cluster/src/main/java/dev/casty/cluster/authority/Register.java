package dev.casty.cluster.authority;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a compare-and-set register in an {@link Authority}. Instances are equal if their versions and the
 * contents of their values are equal. The array is not copied, and must not be modified.
 *
 * @param version the number of times the register has been written
 * @param value the value that was written last, or an empty array if the register has never been written
 * @since 0.1.0
 */
@SuppressWarnings("ArrayRecordComponent") // compared by contents, below
public record Register(long version, byte[] value) {
    /** The content of a register that has never been written. */
    public static final Register EMPTY = new Register(0, new byte[0]);

    /** Returns whether this register's value equals the given bytes. */
    public boolean holds(byte[] bytes) {
        return Arrays.equals(value, bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Register that && version == that.version && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(version) * 31 + Arrays.hashCode(value);
    }

    @Override
    public String toString() {
        return "version " + version + " of " + value.length + " bytes";
    }
}
