package dev.casty.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeferredCreationsTest {
    private static final String KEY = "shared:/cart-ada";
    private static final Stored IN_STORAGE = new Stored(99, List.of());

    private final List<Receipt> appended = new ArrayList<>();
    private final List<String> retired = new ArrayList<>();
    private final DeferredCreations creations =
            new DeferredCreations((key, sequence, entry, receipt) -> appended.add(receipt), retired::add);

    @BeforeEach
    void defer() {
        creations.add(KEY, 7, ShardedEntry.creation(new EncodedSpec("Cart", new byte[0], true)));
    }

    private CompletableFuture<Stored> read(String key) {
        return creations.read(key, () -> CompletableFuture.completedFuture(IN_STORAGE));
    }

    @Test
    void theActorReadsItsEntryWithoutWritingIt() {
        assertThat(read(KEY).resultNow().sequence()).isEqualTo(7);
        assertThat(appended).isEmpty();
    }

    @Test
    void aChildWaitsUntilTheEntryIsDurable() {
        var child = read(KEY + "/child");
        creations.flush(KEY);
        assertThat(child).isNotDone();
        assertThat(appended).hasSize(1);

        appended.getFirst().safe();

        assertThat(child).isCompletedWithValue(IN_STORAGE);
        assertThat(read(KEY)).isCompletedWithValue(IN_STORAGE);
    }

    @Test
    void aRejectedEntryRetiresTheActor() {
        creations.flush(KEY);

        appended.getFirst().failed(new JournalException("the disk is full"));

        assertThat(retired).containsExactly(KEY);
        assertThat(creations.failure(KEY)).hasMessageContaining("the disk is full");
        assertThat(read(KEY)).isCompletedExceptionally();
    }

    @Test
    void aLateRejectionDoesNotAffectTheNextActivation() {
        creations.flush(KEY);
        creations.remove(KEY);
        defer();

        appended.getFirst().failed(new JournalException("the disk is full"));

        assertThat(retired).isEmpty();
        assertThat(creations.failure(KEY)).isNull();
    }
}
