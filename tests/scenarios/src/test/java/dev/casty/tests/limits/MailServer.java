package dev.casty.tests.limits;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Records when it was called, and how many calls were in progress. */
final class MailServer {
    final List<Long> starts = new ArrayList<>();
    final Set<Integer> sent = new TreeSet<>();
    final List<CompletableFuture<Void>> running = new ArrayList<>();
    int mostAtOnce;
    boolean isDown;

    CompletableFuture<Void> send(int number, long millis) {
        starts.add(millis);
        var done = new CompletableFuture<Void>();
        running.add(done);
        mostAtOnce = Math.max(mostAtOnce, running.size());
        return done.thenRun(() -> sent.add(number));
    }

    void finishAll() {
        var all = List.copyOf(running);
        running.clear();
        all.forEach(each -> {
            if (isDown) {
                each.completeExceptionally(new IOException("451 try again later"));
            } else {
                each.complete(null);
            }
        });
    }

    long mostStartsWithin(long millis) {
        return starts.stream()
                .mapToLong(from -> starts.stream()
                        .filter(each -> each >= from && each < from + millis)
                        .count())
                .max()
                .orElse(0);
    }
}
