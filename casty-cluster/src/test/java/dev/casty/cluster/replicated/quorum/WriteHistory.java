package dev.casty.cluster.replicated.quorum;

import dev.casty.journal.Stored;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;

/** A simulated actor state: the IDs of all writes that led to it, in order. */
record WriteHistory(List<Long> ids) {
    static byte[] bytes(List<Long> ids) {
        var out = Unpooled.buffer();
        ids.forEach(out::writeLong);
        return ByteBufUtil.getBytes(out);
    }

    static WriteHistory of(Stored copy) {
        var ids = new ArrayList<Long>();
        for (var entry : copy.entries()) {
            switch (entry.kind()) {
                case CHANGE -> {}
                case SNAPSHOT, DELETION -> ids.clear();
            }
            var in = Unpooled.wrappedBuffer(entry.payload());
            while (in.isReadable()) {
                ids.add(in.readLong());
            }
        }
        return new WriteHistory(ids);
    }
}
