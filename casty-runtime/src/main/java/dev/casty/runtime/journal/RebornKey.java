package dev.casty.runtime.journal;

/**
 * The index entry of a new key that may have been deleted and forgotten, so that old entries may still be on disk. Its
 * writer starts at 1 or continues after its own deletion, but on disk its sequence numbers exceed those of all
 * forgotten deletions. After a restart, the writer uses the on-disk numbers.
 */
final class RebornKey extends KnownKey {
    final long birth;
    boolean begun;

    RebornKey(String key, long deletion) {
        super(key);
        birth = deletion + 1;
        reserve(deletion);
    }

    @Override
    long number(long given) {
        if (!begun && given > 0 && given < birth) {
            begun = true;
            ahead = birth - given;
        }
        return super.number(given);
    }

    @Override
    long given(long number) {
        return begun ? super.given(number) : 0;
    }

    @Override
    boolean isBirth(long number) {
        return number == firstFree();
    }

    @Override
    long firstFree() {
        return birth;
    }
}
