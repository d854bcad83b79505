package dev.casty.runtime.durable;

import dev.casty.codec.Key;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.Channel.Item;
import dev.casty.runtime.durable.Channel.Refused;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a durable actor has yet to deliver to others. A message is written with the change that has caused it. That it was handled is written with the next change, or after
 * a while: until then it may be sent once more, which does no harm. For the actor's own thread.
 */
public final class Deliveries implements StatePart {
    static final Key KEY = Key.of(EntryWriter.DELIVERIES);

    // What an element says, by how many parts it has.
    private static final int ENDED = 1;
    private static final int HANDLED = 2;
    static final int OPENED = 3;
    private static final int REFUSED = 4;
    static final int MESSAGE = 5;
    static final int AGAIN = 6;

    /** Stands for the next number of a channel, whatever that is. */
    private static final int NEXT = 0;

    private final Map<Long, Channel> channels = new LinkedHashMap<>();
    private int waiting;
    /** How many channels have a message that waits, or have yet to be ended. */
    private int unfinished;
    /** At once, until somebody looks after what waits: the start hook may write an entry before that. */
    private long wakeMillis;

    /** What is to be written with the next entry, whoever writes one. */
    private final List<Consumer<Packer>> known = new ArrayList<>();
    /** Where messages were handled of which no entry says so. One that has ended since is still among them. */
    private final List<Channel> progressed = new ArrayList<>();
    /** What the handler has added. */
    private final List<Addition> news = new ArrayList<>();

    private boolean isUrgent;

    /** A new message; if that is null, the channel itself is new. */
    private record Addition(Channel channel, @Nullable Item item) {
        void write(Packer out) {
            if (item == null) {
                channel.writeOpening(out);
            } else {
                item.write(out, channel.id());
            }
        }
    }

    Deliveries() {}

    // ---- what handlers do

    /** Opens a channel to a receiver that has none. */
    public Channel open(long id, byte[] receiver, byte @Nullable [] recipe) {
        var channel = new Channel(id, receiver, recipe);
        channels.put(id, channel);
        news.add(new Addition(channel, null));
        return channel;
    }

    private void remove(long id) {
        var channel = channels.remove(id);
        if (channel != null) {
            channel.items.clear();
            channel.latest = null;
            channel.isOpen = false;
            count(channel);
        }
    }

    /** After whatever happens to a channel: entries ask for what it comes to, and some actors have a hundred thousand of them. */
    private void count(Channel channel) {
        int items = channel.items.size();
        boolean isFinished = items == 0 && !channel.isToEnd();
        waiting += items - channel.countedItems;
        unfinished += (isFinished ? 0 : 1) - (channel.isCounted ? 1 : 0);
        channel.countedItems = items;
        channel.isCounted = !isFinished;
    }

    /** Adds a message. */
    public Item add(Channel channel, String type, String signature, byte[] bytes) {
        var item = new Item(++channel.last, channel.last, type, signature, bytes);
        item.follows(channel.items.isEmpty() ? channel.latest : channel.items.getLast());
        channel.items.addLast(item);
        count(channel);
        news.add(new Addition(channel, item));
        return item;
    }

    // ---- what becomes of them

    /** All channels, the oldest first. */
    public Collection<Channel> channels() {
        return channels.values();
    }

    /** Whether this channel counts: its handler has not failed, and it has not ended. */
    public boolean has(Channel channel) {
        return channel.isOpen;
    }

    /** How many messages wait, for all receivers. */
    public int waiting() {
        return waiting;
    }

    /** The first message of a channel was handled. */
    public void handled(Channel channel) {
        var first = channel.items.removeFirst();
        channel.latest = first;
        count(channel);
        progress(channel, first.number());
    }

    private void progress(Channel channel, long handled) {
        channel.progress = handled;
        if (!channel.hasProgressed) {
            channel.hasProgressed = true;
            progressed.add(channel);
        }
    }

    /** That the first message was handled is undone. */
    public void putBack(Channel channel, Item item) {
        channel.items.addFirst(item);
        count(channel);
        progress(channel, item.number() - 1);
    }

    /** The first message of a channel is put aside: the receiver can't handle it. */
    public void refuse(Channel channel, String reason) {
        var first = channel.items.removeFirst();
        channel.refused.add(new Refused(first, reason));
        count(channel);
        known.add(out -> writeRefused(channel.id(), first.number(), reason, true, out));
        isUrgent = true;
    }

    /** Nothing of a channel will come again, and its receiver knows that. */
    public void end(Channel channel) {
        remove(channel.id());
        channel.hasProgressed = false;
        known.add(out -> {
            out.packArrayHeader(ENDED);
            out.packLong(channel.id());
        });
    }

    /** When to look after what waits, and after receivers that need not remember any more, if the actor does not run then. */
    public void wakeAt(long millis) {
        wakeMillis = millis;
    }

    /** Whether there is something that no entry says yet. */
    public boolean hasUnwritten() {
        return !known.isEmpty() || !progressed.isEmpty();
    }

    /** What became of messages is reason enough for an entry of its own. */
    public void writeSoon() {
        isUrgent = hasUnwritten();
    }

    // ---- for those who look into journals

    /** What an array of elements comes to, as entries have it. */
    public static Deliveries read(byte[] elements) {
        var read = new Deliveries();
        var in = new Unpacker(Unpooled.wrappedBuffer(elements));
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            read.load(in);
        }
        return read;
    }

    /** The element that has a message sent once more that was put aside. It is the same for each copy of the state, however old that is. */
    public static void writeAgain(Channel channel, Refused refused, Packer out) {
        var item = refused.item();
        new Item(NEXT, item.firstNumber(), item.type(), item.signature(), item.bytes()).write(out, channel.id());
    }

    /** The element that drops such a message. */
    public static void writeDropped(Channel channel, Refused refused, Packer out) {
        writeRefused(channel.id(), refused.item().number(), "", false, out);
    }

    // ---- as a part of the state

    @Override
    public Key key() {
        return KEY;
    }

    @Override
    public void load(Unpacker in) {
        int parts = in.unpackArrayHeader();
        long id = in.unpackLong();
        if (parts == ENDED) {
            remove(id);
            return;
        }
        if (parts == OPENED) {
            var receiver = in.unpackBinary();
            var recipe = in.unpackBinary();
            channels.put(id, new Channel(id, receiver, recipe.length == 0 ? null : recipe));
            return;
        }
        long number = in.unpackLong();
        var channel = channels.get(id);
        switch (parts) {
            case HANDLED -> loadHandled(channel, number);
            case REFUSED -> loadRefused(channel, number, in.unpackString(), in.unpackBoolean());
            default -> loadMessage(channel, number, parts == AGAIN, in);
        }
        if (channel != null) {
            count(channel);
        }
    }

    private static void loadHandled(@Nullable Channel channel, long number) {
        if (channel != null) {
            while (!channel.items.isEmpty() && channel.items.getFirst().number() <= number) {
                channel.latest = channel.items.removeFirst();
            }
            channel.last = Math.max(channel.last, number);
        }
    }

    private void loadMessage(@Nullable Channel channel, long number, boolean comesAgain, Unpacker in) {
        var type = in.unpackString();
        var signature = in.unpackString();
        var bytes = in.unpackBinary();
        var item = new Item(number, comesAgain ? in.unpackLong() : number, type, signature, bytes);
        if (channel == null) {
            return;
        } else if (number == NEXT) {
            channel.takeBack(item);
            restate(channel);
        } else {
            channel.items.addLast(item);
            channel.last = number;
        }
    }

    private void loadRefused(@Nullable Channel channel, long number, String reason, boolean isKept) {
        if (channel == null) {
            return;
        } else if (!isKept) {
            channel.drop(number);
            restate(channel);
            return;
        }
        for (var each : List.copyOf(channel.items)) {
            if (each.number() == number) {
                channel.items.remove(each);
                channel.refused.add(new Refused(each, reason));
            }
        }
    }

    /** Somebody else has written the last entry, and had the actor woken at once. So the next one says anew when it is to be woken, even if there is nothing else to say. */
    private void restate(Channel channel) {
        progress(channel, channel.handled());
    }

    private static void writeRefused(long channel, long number, String reason, boolean isKept, Packer out) {
        out.packArrayHeader(REFUSED);
        out.packLong(channel);
        out.packLong(number);
        out.packString(reason);
        out.packBoolean(isKept);
    }

    private static void writeHandled(long channel, long number, Packer out) {
        out.packArrayHeader(HANDLED);
        out.packLong(channel);
        out.packLong(number);
    }

    /** What became of messages comes first: a channel that has ended may be followed by another one. */
    @Override
    public byte @Nullable [] change(Encoder encoder) {
        int count = known.size() + news.size();
        for (var channel : progressed) {
            count += channel.hasProgressed ? 1 : 0;
        }
        return count == 0 ? null : encode(count, encoder);
    }

    private byte[] encode(int count, Encoder encoder) {
        return encoder.encode(out -> {
            out.packArrayHeader(count);
            for (var channel : progressed) {
                if (channel.hasProgressed) {
                    writeHandled(channel.id(), channel.progress, out);
                }
            }
            known.forEach(each -> each.accept(out));
            for (var each : news) {
                each.write(out);
            }
        });
    }

    @Override
    public boolean canWait() {
        return news.isEmpty() && !isUrgent;
    }

    @Override
    public void accept() {
        known.clear();
        for (var channel : progressed) {
            channel.hasProgressed = false;
        }
        progressed.clear();
        news.clear();
        isUrgent = false;
    }

    @Override
    public void undo() {
        news.reversed().forEach(this::undo);
        news.clear();
    }

    private void undo(Addition added) {
        var channel = added.channel();
        var item = added.item();
        if (item == null) {
            remove(channel.id());
        } else {
            channel.items.removeLastOccurrence(item);
            channel.last = item.number() - 1;
            count(channel);
        }
    }

    @Override
    public byte @Nullable [] whole(Encoder encoder) {
        var all = new ArrayList<Consumer<Packer>>();
        for (var channel : channels.values()) {
            long id = channel.id();
            all.add(channel::writeOpening);
            for (var each : channel.refused) {
                all.add(out -> each.item().write(out, id));
                all.add(out -> writeRefused(id, each.item().number(), each.reason(), true, out));
            }
            var latest = channel.latest;
            if (latest != null && channel.isToEnd()) {
                all.add(out -> latest.write(out, id));
            }
            long before = channel.handled();
            all.add(out -> writeHandled(id, before, out));
            channel.items.forEach(each -> all.add(out -> each.write(out, id)));
        }
        return all.isEmpty()
                ? null
                : encoder.encode(out -> {
                    out.packArrayHeader(all.size());
                    all.forEach(each -> each.accept(out));
                });
    }

    @Override
    public long wakeMillis() {
        return unfinished == 0 ? WakeTime.NEVER : wakeMillis;
    }
}
