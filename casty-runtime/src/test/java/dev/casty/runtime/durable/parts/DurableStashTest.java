package dev.casty.runtime.durable.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.parts.DurableStash.Item;
import java.util.List;
import org.junit.jupiter.api.Test;

class DurableStashTest {
    private final RecordedPart<DurableStash> journal = new RecordedPart<>(DurableStash::new);
    private final DurableStash inbox = journal.part();
    private final Item first = item("first");
    private final Item second = item("second");

    private static Item item(String id) {
        return new Item(id, id.equals("second"), new StoredMessage("Ship", "", new byte[] {1}));
    }

    private static List<String> ids(DurableStash inbox) {
        return inbox.items().stream().map(Item::id).toList();
    }

    @Test
    void itemsAreRecoveredInOrder() {
        inbox.add(first);
        inbox.add(second);
        journal.commit();
        inbox.add(item("third"));
        inbox.remove(first);
        journal.commit();

        assertThat(journal.allForms()).allSatisfy(each -> {
            assertThat(ids(each)).containsExactly("second", "third");
            assertThat(each.items()).extracting(Item::isReply).containsExactly(true, false);
        });
    }

    @Test
    void aRollbackReturnsAnItemToItsPlace() {
        inbox.add(first);
        inbox.add(second);
        journal.commit();
        inbox.remove(first);
        inbox.add(item("third"));
        assertThat(inbox.contains(first)).isFalse();

        inbox.rollBack();

        assertThat(inbox.items()).containsExactly(first, second);
        assertThat(journal.hasChange()).isFalse();
    }

    @Test
    void anItemKeepsTheActorDueUntilItIsRemoved() {
        inbox.add(first);
        journal.commit();
        assertThat(inbox.wakeMillis()).isZero();

        inbox.remove(first);

        assertThat(inbox.wakeMillis()).isEqualTo(WakeTime.NEVER);
        assertThat(journal.hasSnapshot()).isFalse();
    }

    @Test
    void aMergeAddsOnlyTheOtherVersionsNewItems() {
        var base = new DurableStash();
        base.add(item("handled here"));
        var theirs = new DurableStash();
        List.of("handled here", "first", "theirs").forEach(id -> theirs.add(item(id)));
        inbox.add(first);

        inbox.merge(base, theirs);

        assertThat(ids(inbox)).containsExactly("first", "theirs");
    }
}
