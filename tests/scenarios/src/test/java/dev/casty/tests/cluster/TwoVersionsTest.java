package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.NodeAddress;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.patience.PatientCluster;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes whose applications differ in their message types, as during a rolling upgrade. */
@Slow
class TwoVersionsTest {
    private static final String SOURCE = """
        package shop;

        import dev.casty.*;
        import dev.casty.annotation.*;
        import dev.casty.cluster.ClusterScope;
        import java.time.*;
        import java.util.*;

        @Actor
        public final class Desk {
            record Guest(String name, %1$s until) {}
            record Welcome(List<Guest> guests) {}
            record Look(int times) {}
            record Seen(%2$s at) {}
            record Pass(Look on, ReplyTo<Seen> to) {}

            @On
            String welcome(Welcome all) { return "" + all.guests(); }

            @On
            Seen look(Look once) { return new Seen(%2$s.%3$s); }

            @On
            void pass(Pass pass) { pass.to().send(new Seen(%2$s.%3$s)); }

            /** Is asked for what another desk sees. */
            @Actor
            public static final class Porter {
                record Ask(DeskRef desk) {}

                @On
                void ask(Ask ask, ReplyTo<Seen> to) { ask.desk().send(new Pass(new Look(1), to)); }
            }

            /** Has those for whom it was made. */
            @Actor
            public static final class Hall {
                private final List<Guest> guests;
                Hall(List<Guest> guests) { this.guests = guests; }

                @On
                String look(Look once) { return "" + guests; }
            }

            public static String lookIntoHalls(ActorSystem system) {
                var guests = List.of(new Guest("Ada", %1$s.%3$s));
                var seen = new ArrayList<String>();
                for (int i = 0; i < 16; i++) {
                    Desk_HallRef hall = system.actor("hall-" + i, Desk_HallRef.spec(guests).scope(ClusterScope.cluster()));
                    try {
                        seen.add(hall.ask(new Look(1)));
                    } catch (AskException e) {
                        seen.add(e.getMessage());
                    }
                }
                return String.join(System.lineSeparator(), seen);
            }

            public static String welcome(ActorSystem system) {
                return desk(system).ask(new Welcome(List.of(new Guest("Ada", %1$s.%3$s))));
            }

            public static String look(ActorSystem system) { return "" + desk(system).ask(new Look(1)); }

            public static String askPorter(ActorSystem system) {
                return "" + system.actor(Desk_PorterRef.spec()).ask(new Porter.Ask(desk(system)));
            }

            private static DeskRef desk(ActorSystem system) {
                return system.actor("desk", DeskRef.spec().scope(ClusterScope.cluster()));
            }
        }
        """;

    @TempDir
    Path folder;

    private final Deque<ClusterSystem> systems = new ArrayDeque<>();
    private Node first;
    private Node second;

    /** A node, and the version of the program that it runs. */
    private record Node(ClusterSystem system, Class<?> desk) {
        Object call(String method) {
            try {
                return desk.getMethod(method, ActorSystem.class).invoke(null, system);
            } catch (InvocationTargetException e) {
                throw (RuntimeException) e.getCause();
            } catch (ReflectiveOperationException e) {
                throw new AssertionError(e);
            }
        }
    }

    @AfterEach
    void stop() {
        systems.descendingIterator().forEachRemaining(ClusterSystem::close);
    }

    private void start(String before, String after) throws Exception {
        first = node(before);
        first.call("look"); // so that the desk is there
        second = node(after, first.system().address());
    }

    private Node node(String source, NodeAddress... seeds) throws IOException, ReflectiveOperationException {
        var classes = Files.createTempDirectory(folder, "version");
        Compiled.withCasty(classes, Map.of("shop/Desk.java", source)).requireSuccess();
        var loader = new ApplicationLoader(classes);
        var system = loader.as(
                () -> ClusterSystem.start(PatientCluster.config().seeds(seeds).build()));
        systems.add(system);
        return new Node(system, loader.loadClass("shop.Desk"));
    }

    @Test
    void incompatibleTypesWithTheSameEncodingAreRejectedByName() throws Exception {
        start(SOURCE.formatted("LocalDateTime", "LocalDateTime", "MIN"), SOURCE.formatted("Instant", "Instant", "MIN"));

        for (int time = 0; time < 2; time++) {
            assertThatThrownBy(() -> second.call("welcome"))
                    .isInstanceOf(AskException.class)
                    .hasMessageContaining(
                            "can't read the shop.Desk$Welcome that was sent: until of an element of guests"
                                    + " was written as Instant, but is now LocalDateTime");
            assertThatThrownBy(() -> second.call("look"))
                    .isInstanceOf(AskException.class)
                    .hasMessageContaining("at was written as LocalDateTime, but is now Instant");
        }
    }

    /** Some of the actors are created on the other node. */
    @Test
    void incompatibleConstructorArgumentsAreRejected() throws Exception {
        start(SOURCE.formatted("LocalDateTime", "LocalDateTime", "MIN"), SOURCE.formatted("Instant", "Instant", "MIN"));

        var right = "[Guest[name=Ada, until=" + Instant.MIN + "]]";
        var refused = "until of an element of guests was written as Instant, but is now LocalDateTime";
        assertThat(((String) second.call("lookIntoHalls")).lines())
                .contains(right)
                .anyMatch(each -> each.contains(refused))
                .allMatch(each -> each.equals(right) || each.contains(refused));
    }

    @Test
    void compatibleTypesAreAccepted() throws Exception {
        start(SOURCE.formatted("Integer", "Integer", "MIN_VALUE"), SOURCE.formatted("Short", "Long", "MIN_VALUE"));

        assertThat(second.call("welcome")).isEqualTo("[Guest[name=Ada, until=-32768]]");
        assertThat(second.call("look")).isEqualTo("Seen[at=-2147483648]");
        assertThat(second.call("askPorter")).isEqualTo("Seen[at=-2147483648]");
    }
}
