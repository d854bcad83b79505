package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keyed actors keep their states and refs when a standalone system is copied into a cluster. */
@Slow
class CopyKeyedTest {

    @Actor
    @Durable
    @Keyed("locker")
    @Prefix("Locker")
    static final class Locker {
        record Assign(PorterRef porter) {}

        record GetPorter() {}

        final int number;
        List<PorterRef> porters = new ArrayList<>();

        Locker(int number) {
            this.number = number;
        }

        @On
        void assign(Assign order) {
            porters.add(order.porter());
        }

        @On
        PorterRef porter(GetPorter query) {
            return porters.getFirst();
        }
    }

    @Actor
    @Keyed("porter")
    @Prefix("Porter")
    static final class Porter {
        record GetName() {}

        private final String name;

        Porter(String name) {
            this.name = name;
        }

        @On
        String name(GetName query) {
            return name;
        }
    }

    @Test
    void aStateWithoutAStoredSpecIsFoundAndItsRefsAreKeyed(@TempDir Path directory) {
        var timeout = Duration.ofMinutes(1);
        var url = TestServer.url();
        var old = directory.resolve("old");
        try (var system = ActorSystem.builder().journal(FileJournal.at(old)).build()) {
            LockerRef.of(system, 7).ask(new Locker.Assign(PorterRef.of(system, "a/b")), timeout);
        }

        assertThat(Run.of(directory, "copy", old.toString(), url, "--cluster").out())
                .startsWith("copied 1 actor");

        var config = ClusterConfig.local().port(0).lease(Duration.ofSeconds(10)).askTimeout(timeout);
        try (var node =
                ClusterSystem.start(config.journal(TestServer.journal(url)).build())) {
            assertThat(LockerRef.all(node)).containsExactly(LockerRef.of(node, 7));
            var porter = LockerRef.of(node, 7).ask(new Locker.GetPorter());
            assertThat(porter).isEqualTo(PorterRef.of(node, "a/b"));
            assertThat(porter.ask(new Porter.GetName())).isEqualTo("a/b");
        }
    }
}
