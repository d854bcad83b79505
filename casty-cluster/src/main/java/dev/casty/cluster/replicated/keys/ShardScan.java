package dev.casty.cluster.replicated.keys;

import dev.casty.cluster.hosting.ShardAccess;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.journal.KeyPage;
import dev.casty.journal.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Answers one {@link KeyQuery} on the owner of its shard, by reading a page of states. Confined to the event loop. */
final class ShardScan {

    private final ShardAccess shard;
    private final KeyQuery query;
    private final Consumer<KeyResponse> respond;
    private final List<String> candidates;
    private final List<String> found = new ArrayList<>();
    private int unread;
    private boolean hasLostShard;

    ShardScan(ShardAccess shard, KeyQuery query, Consumer<KeyResponse> respond) {
        this.shard = shard;
        this.query = query;
        this.respond = respond;
        candidates = query.isExact()
                ? List.of(query.prefix())
                : shard.keysFrom(query.after().isEmpty() ? query.prefix() : query.after())
                        .filter(key -> !key.equals(query.after()))
                        .takeWhile(key -> key.startsWith(query.prefix()))
                        .limit(KeyQuery.PAGE_SIZE)
                        .toList();
        unread = candidates.size();
    }

    void start() {
        if (candidates.isEmpty()) {
            finish();
        }
        candidates.forEach(key -> shard.read(key, state -> onRead(key, state)));
    }

    private void onRead(String key, @Nullable Stored state) {
        if (state == null) {
            hasLostShard = true;
        } else if (ShardedEntry.isStateOf(query.type(), state.entries())) {
            found.add(key);
        }
        if (--unread == 0) {
            finish();
        }
    }

    private void finish() {
        respond.accept(
                hasLostShard || !shard.isOwned()
                        ? new KeyResponse.RetryLater("its owner has changed")
                        : new KeyResponse.Found(new KeyPage(
                                found,
                                KeyPage.ofSorted(candidates, KeyQuery.PAGE_SIZE).next())));
    }
}
