package dev.casty.runtime.durable.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.durable.parts.CallTable.Call;
import org.junit.jupiter.api.Test;

class CallTableTest {
    private final CallTable table = new StateParts().calls();
    private final Call call = new Call(
            7, 1, new byte[0], new StoredMessage("Scan", "", new byte[1_000]), 60, 60, false, StoredReply.PENDING);

    @Test
    void aCallCountsAsWaitingFromItsPromiseUntilItsResultIsHandled() {
        table.add(call);
        assertThat(table.waitingBytes()).as("in transit").isZero();

        table.promise(call);
        assertThat(table.waitingBytes()).isBetween(1_000L, 2_000L);

        table.resolve(call, new StoredReply(StoredReply.State.DONE, new StoredMessage("", "", new byte[50_000]), ""));
        assertThat(table.waitingBytes()).isBetween(51_000L, 52_000L);

        table.remove(call.id());
        assertThat(table.waitingBytes()).isZero();
    }
}
