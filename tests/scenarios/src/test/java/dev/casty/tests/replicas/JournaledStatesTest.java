package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.depth.FreePorts;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.journal.StateForm;
import dev.casty.tests.patience.PatientCluster;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The state in the journals of a stopped cluster can be read and edited offline. */
class JournaledStatesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final StateForm form =
            ServiceLoader.load(StateForm.class).findFirst().orElseThrow();
    private final List<MemoryJournal> journals =
            Stream.generate(MemoryJournal::new).limit(3).toList();
    private final String[] founders =
            Stream.generate(() -> "127.0.0.1:" + FreePorts.reserve()).limit(3).toArray(String[]::new);

    @ParameterizedTest
    @EnumSource
    void theActorResumesFromTheEditedState(Consistency consistency) {
        runNodes(
                consistency,
                counter -> assertThat(counter.ask(new Counter.Add(1), TIMEOUT)).isEqualTo(1));

        int changed = 0;
        for (var each : journals) {
            try (var journal = each.open()) {
                for (var key : counters(journal)) {
                    if (sum(journal, key) == 1 && (changed == 0 || consistency != Consistency.ONE)) {
                        changed++;
                        write(journal, key, 41);
                        assertThat(sum(journal, key)).isEqualTo(41);
                    }
                }
            }
        }
        assertThat(changed).isPositive();

        runNodes(
                consistency,
                counter -> Awaitility.await()
                        .atMost(TIMEOUT)
                        .ignoreExceptions()
                        .untilAsserted(
                                () -> assertThat(counter.ask(new Counter.Sum())).isEqualTo(41)));
    }

    private List<String> counters(OpenJournal journal) {
        return journal.keys().stream()
                .filter(each ->
                        form.covers(each) && String.valueOf(form.path(each)).endsWith(":/counter"))
                .toList();
    }

    /** Returns the last sum that was written, or -1 if there is none. */
    private int sum(OpenJournal journal, String key) {
        int sum = -1;
        for (var entry : form.read(key, journal.read(key).entries())) {
            var in = new Unpacker(Unpooled.wrappedBuffer(entry.payload()));
            for (int left = in.unpackMapHeader(); left > 0; left--) {
                if (in.unpackKey().equals("sum")) {
                    sum = in.unpackInt();
                } else {
                    in.skip();
                }
            }
        }
        return sum;
    }

    private void write(OpenJournal journal, String key, int sum) {
        var out = Unpooled.buffer();
        var packer = new Packer(out);
        packer.packMapHeader(1);
        packer.packString("sum");
        packer.packInt(sum);
        var stored = journal.read(key);
        var next = form.next(key, stored.entries(), new Entry(Entry.Kind.SNAPSHOT, ByteBufUtil.getBytes(out)));
        journal.append(key, stored.sequence() + 1, next.kind(), next.payload(), new Receipt() {
            @Override
            public void safe() {
                // The test checks the in-memory journal's contents instead.
            }

            @Override
            public void failed(JournalException cause) {
                throw cause;
            }
        });
    }

    private void runNodes(Consistency consistency, Consumer<CounterRef> use) {
        var systems = new ArrayList<ClusterSystem>();
        try {
            for (int i = 0; i < founders.length; i++) {
                var config = PatientCluster.config()
                        .port(Integer.parseInt(founders[i].split(":")[1]))
                        .founders(founders)
                        .journal(journals.get(i));
                if (i > 0) {
                    config.seeds(founders[0]);
                }
                systems.add(ClusterSystem.start(config.build()));
            }
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() ->
                            systems.stream().allMatch(each -> each.members().size() == founders.length));
            use.accept(systems.getFirst()
                    .actor(
                            "counter",
                            CounterRef.spec()
                                    .scope(ClusterScope.replicas(founders.length)
                                            .consistency(consistency))));
        } finally {
            // No node remains to take over the actors.
            systems.forEach(each -> ((DefaultClusterSystem) each).closeWithOthers());
        }
    }
}
