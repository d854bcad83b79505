package dev.casty.runtime.storage.file.index;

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
final class ByteArena {
    private static final VarHandle LINK = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());
    /** One cache line. */
    private static final int BLOCK_BYTES = 64;

    private static final int CONTENT_BYTES = BLOCK_BYTES - Integer.BYTES;
    private static final int PAGE_BITS = 10;

    private final List<byte[]> pages = new ArrayList<>();
    /** The number of blocks ever allocated. Blocks are numbered from 1, because 0 ends a chain. */
    private int blocks;
    /** The head of the free list. */
    private int free;

    private int freeBlocks;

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
            int capacity = count + count / 4 + 4;
            last = Arrays.copyOf(last, capacity);
            lengths = Arrays.copyOf(lengths, capacity);
        }
        count++;
    }

    int length(int chain) {
        return lengths[chain];
    }

    /** Copies a chain to the start of {@code into}, which must be large enough. */
    void read(int chain, byte[] into) {
        int length = lengths[chain];
        int block = last[chain];
        for (int start = lastStart(length); start >= 0; start -= CONTENT_BYTES) {
            System.arraycopy(page(block), content(block), into, start, Math.min(CONTENT_BYTES, length - start));
            block = link(block);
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
        int block = last[chain];
        for (int start = lastStart(length); start >= 0 && start + CONTENT_BYTES > from; start -= CONTENT_BYTES) {
            int first = Math.max(from, start);
            int end = Math.min(start + CONTENT_BYTES, length);
            if (first < end) {
                System.arraycopy(bytes, first - origin, page(block), content(block) + first - start, end - first);
            }
            block = link(block);
        }
    }

    /** Returns the memory in use, excluding free blocks. */
    long bytes() {
        return (long) (blocks - freeBlocks) * BLOCK_BYTES + 2L * Integer.BYTES * last.length;
    }

    /** Returns the offset of the last block in a chain of this length; negative if the chain is empty. */
    private static int lastStart(int length) {
        return (length + CONTENT_BYTES - 1) / CONTENT_BYTES * CONTENT_BYTES - CONTENT_BYTES;
    }

    private void resize(int chain, int length) {
        int end = lastStart(length);
        int at = lastStart(lengths[chain]);
        for (; at < end; at += CONTENT_BYTES) {
            last[chain] = allocate(last[chain]);
        }
        for (; at > end; at -= CONTENT_BYTES) {
            int block = last[chain];
            last[chain] = link(block);
            LINK.set(page(block), offset(block), free);
            free = block;
            freeBlocks++;
        }
        lengths[chain] = length;
    }

    /** Allocates a block and links it to its predecessor. */
    private int allocate(int before) {
        int block = free;
        if (block == 0) {
            block = ++blocks;
            if (block >>> PAGE_BITS == pages.size()) {
                pages.add(new byte[BLOCK_BYTES << PAGE_BITS]);
            }
        } else {
            free = link(block);
            freeBlocks--;
        }
        LINK.set(page(block), offset(block), before);
        return block;
    }

    private int link(int block) {
        return (int) LINK.get(page(block), offset(block));
    }

    private byte[] page(int block) {
        return pages.get(block >>> PAGE_BITS);
    }

    private static int offset(int block) {
        return (block & (1 << PAGE_BITS) - 1) * BLOCK_BYTES;
    }

    private static int content(int block) {
        return offset(block) + Integer.BYTES;
    }
}
