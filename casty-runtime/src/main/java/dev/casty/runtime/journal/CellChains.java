package dev.casty.runtime.journal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Stores many resizable byte strings, addressed by index, in a few large arrays. Each string is a chain of fixed-size
 * blocks, so millions of strings are only a few thousand objects to the garbage collector, and updates create no
 * garbage. Not thread-safe.
 */
final class CellChains {
    private static final VarHandle LINK = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());
    /** One cache line. */
    private static final int CELL_BYTES = 64;

    private static final int CONTENT_BYTES = CELL_BYTES - Integer.BYTES;
    private static final int PAGE_BITS = 10;

    private final List<byte[]> pages = new ArrayList<>();
    /** The number of blocks ever allocated. Blocks are numbered from 1, because 0 ends a chain. */
    private int cells;
    /** The head of the free list. */
    private int free;

    private int freeCells;

    /** The last block of each chain. Every block links to its predecessor. */
    private int[] last = new int[4];

    private int[] lengths = new int[4];
    private int count;

    /** Returns the number of chains. */
    int count() {
        return count;
    }

    /** Adds an empty chain, whose index is the previous count. */
    void add() {
        if (count == last.length) {
            int more = count + count / 4 + 4;
            last = Arrays.copyOf(last, more);
            lengths = Arrays.copyOf(lengths, more);
        }
        count++;
    }

    int length(int chain) {
        return lengths[chain];
    }

    /** Copies a chain to the start of {@code into}, which must be large enough. */
    void read(int chain, byte[] into) {
        int length = lengths[chain];
        int cell = last[chain];
        for (int start = lastStart(length); start >= 0; start -= CONTENT_BYTES) {
            System.arraycopy(page(cell), content(cell), into, start, Math.min(CONTENT_BYTES, length - start));
            cell = link(cell);
        }
    }

    /** Replaces a chain with the first {@code length} bytes. The bytes before {@code from} must be unchanged. */
    void write(int chain, byte[] bytes, int from, int length) {
        resize(chain, length);
        copy(chain, bytes, 0, from);
    }

    /** Appends the first {@code length} bytes to a chain. */
    void append(int chain, byte[] bytes, int length) {
        int before = lengths[chain];
        resize(chain, before + length);
        copy(chain, bytes, before, before);
    }

    /** Overwrites a chain starting at offset {@code from}. {@code bytes[0]} belongs at offset {@code origin}. */
    private void copy(int chain, byte[] bytes, int origin, int from) {
        int length = lengths[chain];
        int cell = last[chain];
        for (int start = lastStart(length); start >= 0 && start + CONTENT_BYTES > from; start -= CONTENT_BYTES) {
            int first = Math.max(from, start);
            int end = Math.min(start + CONTENT_BYTES, length);
            if (first < end) {
                System.arraycopy(bytes, first - origin, page(cell), content(cell) + first - start, end - first);
            }
            cell = link(cell);
        }
    }

    /** Returns the memory in use, excluding free blocks. */
    long bytes() {
        return (long) (cells - freeCells) * CELL_BYTES + 2L * Integer.BYTES * last.length;
    }

    /** Returns the offset of the last block in a chain of this length; negative if the chain is empty. */
    private static int lastStart(int length) {
        return (length + CONTENT_BYTES - 1) / CONTENT_BYTES * CONTENT_BYTES - CONTENT_BYTES;
    }

    private void resize(int chain, int length) {
        int end = lastStart(length);
        int at = lastStart(lengths[chain]);
        for (; at < end; at += CONTENT_BYTES) {
            last[chain] = take(last[chain]);
        }
        for (; at > end; at -= CONTENT_BYTES) {
            int cell = last[chain];
            last[chain] = link(cell);
            LINK.set(page(cell), offset(cell), free);
            free = cell;
            freeCells++;
        }
        lengths[chain] = length;
    }

    /** Allocates a block and links it to its predecessor. */
    private int take(int before) {
        int cell = free;
        if (cell == 0) {
            cell = ++cells;
            if (cell >>> PAGE_BITS == pages.size()) {
                pages.add(new byte[CELL_BYTES << PAGE_BITS]);
            }
        } else {
            free = link(cell);
            freeCells--;
        }
        LINK.set(page(cell), offset(cell), before);
        return cell;
    }

    private int link(int cell) {
        return (int) LINK.get(page(cell), offset(cell));
    }

    private byte[] page(int cell) {
        return pages.get(cell >>> PAGE_BITS);
    }

    private static int offset(int cell) {
        return (cell & (1 << PAGE_BITS) - 1) * CELL_BYTES;
    }

    private static int content(int cell) {
        return offset(cell) + Integer.BYTES;
    }
}
