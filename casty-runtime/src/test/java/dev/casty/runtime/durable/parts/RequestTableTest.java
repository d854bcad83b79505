package dev.casty.runtime.durable.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.durable.parts.RequestTable.Request;
import org.junit.jupiter.api.Test;

class RequestTableTest {
    private final RequestTable table = new RequestTable();

    private void put(String key) {
        table.put(new Request(key, 0, 0, 1, Fingerprint.ofType("Credit"), StoredReply.refused("no")), 2);
    }

    @Test
    void anIdWhoseReplyIsDiscardedIsStillEvictedFirst() {
        put("id:a");
        put("id:b");
        table.limitReplies("no".length());
        assertThat(table.all()).extracting(Request::isDiscarded).containsExactly(true, false);

        put("id:c");

        assertThat(table.all()).extracting(Request::key).containsExactly("id:b", "id:c");
    }

    @Test
    void anEvictionThatIsRolledBackLeavesTheOldestIdFirst() {
        put("id:a");
        put("id:b");
        table.accept();
        put("id:c");

        table.rollBack();

        assertThat(table.all()).extracting(Request::key).containsExactly("id:a", "id:b");
        put("id:d");
        assertThat(table.all()).extracting(Request::key).containsExactly("id:b", "id:d");
    }
}
