package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.StateEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the deliveries and replies that a durable actor has stashed. They have already been confirmed to their
 * senders, so this is the only copy. Confined to the actor's thread.
 */
public final class DurableStash implements StatePart {
    private static final int REMOVED = 1;
    private static final int ADDED = 5;

    private final Map<String, Item> items = new LinkedHashMap<>();
    /** The running handler's change. Removed items stay in place until it is accepted, to keep their order. */
    private final List<Item> added = new ArrayList<>();

    private final List<Item> removed = new ArrayList<>();

    private long bytes;

    /**
     * A stashed message.
     *
     * @param id the id of the delivery that it is, or that it answers
     */
    public record Item(String id, boolean isReply, StoredMessage message) {
        private void write(Packer out) {
            out.packArrayHeader(ADDED);
            out.packString(id);
            out.packBoolean(isReply);
            out.packString(message.type());
            out.packString(message.signature());
            out.packBinary(message.bytesWithTerms());
        }

        private void writeRemoved(Packer out) {
            out.packArrayHeader(REMOVED);
            out.packString(id);
        }
    }

    DurableStash() {}

    /** Returns the stashed messages, oldest first. */
    public List<Item> items() {
        return items.values().stream().filter(each -> !removed.contains(each)).toList();
    }

    public @Nullable Item get(String id) {
        return items.get(id);
    }

    /** Other threads get an estimate. */
    public boolean isEmpty() {
        return items.size() <= removed.size();
    }

    public boolean contains(Item item) {
        return items.get(item.id()) == item && !removed.contains(item);
    }

    public void add(Item item) {
        if (!items.containsKey(item.id())) {
            put(item);
            added.add(item);
        }
    }

    private void put(Item item) {
        items.put(item.id(), item);
        count(item, 1);
    }

    private void drop(String id) {
        var item = items.remove(id);
        if (item != null) {
            count(item, -1);
        }
    }

    private void count(Item item, int sign) {
        bytes += (long) sign * item.message().bytes().length;
    }

    /** Returns the size of the stashed messages. */
    public long bytes() {
        return bytes;
    }

    public void remove(Item item) {
        removed.add(item);
    }

    /** Adds the messages that only another version of the state has stashed. */
    void merge(DurableStash base, DurableStash theirs) {
        theirs.items.values().stream()
                .filter(each -> !base.items.containsKey(each.id()))
                .forEach(this::add);
    }

    @Override
    public void load(Unpacker in) {
        boolean isRemoved = in.unpackArrayHeader() == REMOVED;
        var id = in.unpackString();
        drop(id);
        if (!isRemoved) {
            put(new Item(id, in.unpackBoolean(), StoredMessage.readWithTerms(in)));
        }
    }

    @Override
    public byte @Nullable [] change(StateEncoder encoder) {
        if (added.isEmpty() && removed.isEmpty()) {
            return null;
        }
        var elements = new ArrayList<Consumer<Packer>>();
        added.forEach(each -> elements.add(each::write));
        removed.forEach(each -> elements.add(each::writeRemoved));
        return encoder.encodeAll(elements, Consumer::accept);
    }

    @Override
    public void accept() {
        finishChange(removed);
    }

    @Override
    public void rollBack() {
        finishChange(added);
    }

    private void finishChange(List<Item> dropped) {
        dropped.forEach(each -> drop(each.id()));
        added.clear();
        removed.clear();
    }

    @Override
    public byte @Nullable [] snapshot(StateEncoder encoder) {
        return encoder.encodeAll(items(), Item::write);
    }

    /** Returns zero (immediately) unless empty, because the actor may have unstashed a message just before it ended. */
    @Override
    public long wakeMillis() {
        return isEmpty() ? WakeTime.NEVER : 0;
    }
}
