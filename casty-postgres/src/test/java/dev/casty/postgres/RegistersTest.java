package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the registers in which nodes record leases and shard ownership. */
class RegistersTest {
    private static final int RANGES = 200;

    /**
     * After a node dies, another reads all its ranges while renewing its own lease. On a busy machine, one round trip
     * per range would take long enough for that lease to expire.
     */
    @Test
    void manyAreReadWithAFewStatements() {
        try (var proxy = new FaultyProxy(TestDatabase.url());
                var journal = PostgresJournal.at(proxy.url())
                        .schema(TestDatabase.schema())
                        .openShared()) {
            var registers = Authority.in(journal);
            await(IntStream.range(0, RANGES)
                    .mapToObj(each -> registers.change("range/" + each, 0, new byte[] {(byte) each}))
                    .toList());
            int before = proxy.responses();
            var read = await(IntStream.range(0, RANGES)
                    .mapToObj(each -> registers.read("range/" + each))
                    .toList());
            assertThat(read).extracting(each -> each.value()[0]).startsWith((byte) 0, (byte) 1, (byte) 2);
            assertThat(proxy.responses() - before).isLessThan(RANGES / 4);
        }
    }

    private static List<Register> await(List<CompletableFuture<Register>> answers) {
        return answers.stream().map(CompletableFuture::join).toList();
    }
}
