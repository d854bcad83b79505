package dev.casty.tests.context;

import static dev.casty.tests.puppet.StoredPuppet.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.puppet.StoredPuppetRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks what happens to watches, timers and stashed asks when an actor moves to another node. */
@Slow
class MovingActorsTest {
    private static final int MEMBERS = 12;
    private static final Duration SETTLE = Duration.ofSeconds(40);
    /** The keys of the members whose timer or watch has fired. */
    private static final Set<String> SIGNALED = ConcurrentHashMap.newKeySet();

    private final List<String> gone = new CopyOnWriteArrayList<>();

    @Actor
    @Durable
    @Keyed("member")
    static final class Member {
        record Where() {}

        record Signal() {}

        record Follow(MovingActorsTest_MemberRef other) {}

        record Hold(boolean isOn) {}

        record Add() {}

        record Count() {}

        record Adopt() {}

        record Finish() {}

        private final String key;

        @Nullable
        MovingActorsTest_MemberRef followed;

        boolean isHeld;
        int count;

        Member(String key) {
            this.key = key;
        }

        @OnStart
        void start(MovingActorsTest_MemberContext ctx) {
            if (key.startsWith("poller")) {
                ctx.tick(Duration.ofSeconds(1), new Signal());
            }
            if (followed != null) {
                ctx.watch(followed, new Signal());
            }
        }

        @On
        String where(Where where, MovingActorsTest_MemberContext ctx) {
            return ClusterSystem.of(ctx.system()).nodeId();
        }

        @On
        void signal(Signal signal) {
            SIGNALED.add(key);
        }

        @On
        void follow(Follow follow, MovingActorsTest_MemberContext ctx) {
            followed = follow.other();
            ctx.watch(follow.other(), new Signal());
        }

        @On
        void hold(Hold hold, MovingActorsTest_MemberContext ctx) {
            isHeld = hold.isOn();
            ctx.unstashAll();
        }

        @On
        void add(Add add, MovingActorsTest_MemberContext ctx) {
            if (isHeld) {
                ctx.stash();
            } else {
                count++;
            }
        }

        @On
        int count(Count query) {
            return count;
        }

        @On
        void finish(Finish finish, MovingActorsTest_MemberContext ctx) {
            count++;
            ctx.stop();
        }

        @On
        void adopt(Adopt adopt, MovingActorsTest_MemberContext ctx) {
            ctx.actor("child", StoredPuppetRef.spec());
        }
    }

    /** Has no start hook that could watch again. */
    @Actor
    @Durable
    @Keyed("forgetful")
    static final class Forgetful {
        record Follow(MovingActorsTest_MemberRef other) {}

        record Gone() {}

        int stops;

        Forgetful(String key) {}

        @On
        void follow(Follow follow, MovingActorsTest_ForgetfulContext ctx) {
            ctx.watch(follow.other(), new Gone());
        }

        @On
        void gone(Gone gone) {
            stops++;
        }
    }

    private enum Change {
        JOIN,
        LEAVE,
        KILL,
        JOIN_AND_KILL;

        void apply(ClusterSimulation cluster) {
            switch (this) {
                case JOIN -> cluster.join();
                case LEAVE -> cluster.leave(2);
                case KILL -> cluster.kill(2);
                case JOIN_AND_KILL -> {
                    JOIN.apply(cluster);
                    cluster.kill(2);
                }
            }
            cluster.advance(SETTLE);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWatchFollowsItsActorUntilItStopsOrIsUnwatched(Change change) {
        inEachCluster(cluster -> {
            var node = cluster.node(0);
            var members = members(node, "member");
            var named = IntStream.range(0, MEMBERS)
                    .mapToObj(each ->
                            node.actor("named-" + each, StoredPuppetRef.spec().scope(ClusterScope.replicas(3))))
                    .toList();
            named.forEach(each -> each.ask(run(ctx -> {})));
            var watcher = node.actor("watcher", StoredPuppetRef.spec().durable(false));
            watcher.ask(run(ctx -> {
                members.forEach(each -> ctx.watch(each, run(_ -> gone.add(each.path()))));
                named.forEach(each -> ctx.watch(each, run(_ -> gone.add(each.path()))));
            }));
            cluster.advance(Duration.ofSeconds(1));

            change.apply(cluster);
            assertThat(gone).isEmpty();

            watcher.ask(run(ctx -> members.subList(0, 4).forEach(ctx::unwatch)));
            members.forEach(node::stop);
            named.forEach(node::stop);
            cluster.advance(Duration.ofSeconds(5));
            var expected = new ArrayList<String>();
            members.subList(4, MEMBERS).forEach(each -> expected.add(each.path()));
            named.forEach(each -> expected.add(each.path()));
            assertThat(gone).containsExactlyInAnyOrderElementsOf(expected);
        });
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 0", "false, 1", "true, 1"})
    void everyStopDuringALeaveIsReportedOnceAndNoLiveActorIs(boolean isAfterJoin, int sender) {
        inEachCluster(cluster -> {
            var node = cluster.node(0);
            var members = IntStream.range(0, 300)
                    .mapToObj(each -> MovingActorsTest_MemberRef.of(node, "member-" + each))
                    .filter(each ->
                            each.ask(new Member.Where()).equals(cluster.node(2).nodeId()))
                    .toList();
            node.actor("watcher", StoredPuppetRef.spec().durable(false))
                    .ask(run(ctx -> members.forEach(each -> ctx.watch(each, run(_ -> gone.add(each.path()))))));
            cluster.advance(Duration.ofSeconds(1));
            if (isAfterJoin) {
                Change.JOIN.apply(cluster);
            }

            var left = cluster.leaveAsync(2);
            var stopped = new ArrayList<String>();
            for (var each : members.subList(4, members.size())) {
                var key = each.path().substring(each.path().lastIndexOf("member-"));
                MovingActorsTest_MemberRef.of(cluster.node(sender), key).send(new Member.Finish());
                stopped.add(each.path());
                cluster.advance(Duration.ofMillis(10));
            }
            cluster.await(left);
            cluster.advance(SETTLE);
            assertThat(gone).containsExactlyInAnyOrderElementsOf(stopped);

            members.forEach(node::stop);
            cluster.advance(Duration.ofSeconds(5));
            assertThat(gone).hasSameSizeAs(members).doesNotHaveDuplicates();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"JOIN", "LEAVE"})
    void aGracefulMoveRestoresTheTimersAndWatchesOfTheStartHook(Change change) {
        inEachCluster(cluster -> {
            var node = cluster.node(0);
            var leader = MovingActorsTest_MemberRef.of(node, "leader");
            members(node, "poller");
            members(node, "follower").forEach(each -> each.ask(new Member.Follow(leader)));

            change.apply(cluster);
            SIGNALED.clear();
            node.stop(leader);
            cluster.advance(Duration.ofSeconds(5));
            assertThat(SIGNALED).hasSize(2 * MEMBERS);
        });
    }

    @Test
    void whatACrashWouldDropIsAnnouncedAndALostWatchIsLogged() {
        try (var log = new CapturedLog()) {
            ClusterSimulation.runWithSharedJournal(1, 3, cluster -> {
                var leader = MovingActorsTest_MemberRef.of(cluster.node(0), "leader");
                members(cluster.node(0), "poller");
                members(cluster.node(0), "follower").forEach(each -> each.ask(new Member.Follow(leader)));
                IntStream.range(0, MEMBERS)
                        .forEach(each -> MovingActorsTest_ForgetfulRef.of(cluster.node(0), "key-" + each)
                                .ask(new Forgetful.Follow(leader)));
                cluster.leave(2);
                assertThat(log.lines())
                        .anyMatch(each ->
                                each.contains("starts a timer for MovingActorsTest.Member.Signal in a start hook"))
                        .anyMatch(each ->
                                each.contains("starts a watch for MovingActorsTest.Forgetful.Gone in a handler"))
                        .noneMatch(
                                each -> each.contains("starts a watch for MovingActorsTest.Member.Signal in a handler"))
                        .anyMatch(each -> each.contains(
                                "has lost its watch for MovingActorsTest.Forgetful.Gone, because it is moving"))
                        .noneMatch(each -> each.contains("has lost its watch for MovingActorsTest.Member"))
                        .noneMatch(each -> each.contains("has lost its timer"));
            });
        }
    }

    @Test
    void anAskThatStaysStashedWhileItsNodeLeavesIsRefusedAndNeverProcessed() {
        inEachCluster(cluster -> {
            var member = memberOn(cluster, 2);
            member.ask(new Member.Hold(true));
            var added = member.askAsync(new Member.Add(), Duration.ofMinutes(10));
            member.ask(new Member.Count());

            Change.LEAVE.apply(cluster);
            assertThat(added.exceptionNow()).hasCauseInstanceOf(OwnerUnavailableException.class);
            member.ask(new Member.Hold(false));
            assertThat(member.ask(new Member.Count())).isZero();
        });
    }

    @Test
    void anAskThatIsUnstashedSoonAfterItsNodeBeginsToLeaveIsAnswered() {
        inEachCluster(cluster -> {
            var member = memberOn(cluster, 2);
            member.ask(new Member.Hold(true));
            var added = member.askAsync(new Member.Add(), Duration.ofMinutes(10));
            member.ask(new Member.Count());

            var left = cluster.leaveAsync(2);
            cluster.advance(Duration.ofSeconds(2));
            member.ask(new Member.Hold(false));
            cluster.await(left);
            assertThat(added).isCompleted();
            assertThat(member.ask(new Member.Count())).isOne();
        });
    }

    @Test
    void keyedActorsThatTheirChildrenKeepInMemoryAreLoggedOnce() {
        try (var log = new CapturedLog()) {
            ClusterSimulation.runWithSharedJournal(1, 1, cluster -> {
                members(cluster.node(0), "parent").forEach(each -> each.ask(new Member.Adopt()));
                cluster.advance(Duration.ofMinutes(10));
            });
            assertThat(log.lines())
                    .filteredOn(each -> each.contains("its children keep it in memory"))
                    .singleElement()
                    .asString()
                    .startsWith("WARN")
                    .contains(Member.class.getName());
        }
    }

    private static MovingActorsTest_MemberRef memberOn(ClusterSimulation cluster, int node) {
        return IntStream.range(0, 1_000)
                .mapToObj(each -> MovingActorsTest_MemberRef.of(cluster.node(0), "member-" + each))
                .filter(each ->
                        each.ask(new Member.Where()).equals(cluster.node(node).nodeId()))
                .findFirst()
                .orElseThrow();
    }

    private static List<MovingActorsTest_MemberRef> members(ActorSystem node, String prefix) {
        var members = IntStream.range(0, MEMBERS)
                .mapToObj(each -> MovingActorsTest_MemberRef.of(node, prefix + "-" + each))
                .toList();
        members.forEach(each -> each.ask(new Member.Hold(false)));
        return members;
    }

    private void inEachCluster(Consumer<ClusterSimulation> test) {
        Seeds.forEach(Depth.of(1, 1, 50), seed -> {
            gone.clear();
            ClusterSimulation.run(seed, 4, test);
            gone.clear();
            ClusterSimulation.runWithSharedJournal(seed, 3, test);
        });
    }
}
