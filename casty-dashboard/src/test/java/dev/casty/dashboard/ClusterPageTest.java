package dev.casty.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests one node's dashboard in a real browser while other nodes have problems. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Rotating
@Slow
class ClusterPageTest {
    private static final int NODES = 3;
    private static final int CARTS = 20;

    @RegisterExtension
    static final PageDriver PAGE = new PageDriver();

    private static final CountDownLatch END = new CountDownLatch(1);
    private static final List<Dashboard> DASHBOARDS = new ArrayList<>();
    private static DevelopmentCluster cluster;

    @BeforeAll
    static void start() throws InterruptedException {
        cluster = DevelopmentCluster.start(NODES, ClusterTest.GENEROUS_TIMEOUTS);
        cluster.nodes()
                .forEach(each ->
                        DASHBOARDS.add(Dashboard.builder().bind("localhost", 0).start(each)));
        for (int i = 0; i < CARTS; i++) {
            cart(i).ask(new Cart.Add("pen", 1, BigDecimal.ONE));
        }
        var begun = new CountDownLatch(1);
        worker("printer").send(new Worker.Hang(begun, END));
        begun.await();
        cluster.node(1).actor("cart-linus", CartRef.spec()).send(new Cart.Add("nothing", 0, BigDecimal.ONE));
    }

    @AfterAll
    static void end() {
        END.countDown();
        DASHBOARDS.forEach(Dashboard::close);
        if (cluster != null) {
            cluster.close();
        }
    }

    private static CartRef cart(int number) {
        return cluster.node(0).actor("cart-" + number, CartRef.spec().scope(ClusterScope.replicas(NODES)));
    }

    private static WorkerRef worker(String name) {
        return cluster.node(1).actor(name, WorkerRef.spec());
    }

    private static void visit(String view) {
        PAGE.visit(DASHBOARDS.getFirst(), view);
    }

    @Test
    void aHandlerThatHangsOnAnotherNodeIsOneClickFromTheOverview() throws IOException {
        visit("overview");
        PAGE.awaitText("on 3 nodes", "/printer has been busy with Worker.Hang");
        PAGE.screenshot("overview");
        PAGE.click("/printer has been busy");
        PAGE.awaitText("Stack trace", "Worker.hang", cluster.node(1).nodeId());
        assertThat(PAGE.browser().evaluate("document.querySelector('pre').offsetHeight < innerHeight"))
                .as("all of a short stack is in sight")
                .isEqualTo(true);
        PAGE.screenshot("stuck");
    }

    @Test
    void theHandlersOfAllNodesAreShown() throws IOException {
        visit("running");
        PAGE.awaitText("/printer", "Worker.Hang", cluster.node(1).nodeId());
        assertThat(PAGE.linkToJson())
                .startsWith(
                        DASHBOARDS.getFirst().address().resolve("/api/handlers").toString());
        PAGE.screenshot("running");
    }

    @Test
    void theFailuresOfAllNodesAreShown() throws IOException {
        visit("failures");
        PAGE.awaitText(
                "/cart-linus", "can't add 0 pieces of nothing", cluster.node(1).nodeId());
        PAGE.screenshot("failures");
    }

    @Test
    void aReplicatedActorIsFoundWithItsStateWhereverItRuns() throws IOException {
        visit("actors?text=cart-");
        PAGE.awaitText("1 to 21 of 21");
        PAGE.screenshot("actors");
        PAGE.click("cart-17");
        PAGE.awaitText("State", "pen", "Pending effects", "Cart.Expire", "History");
        PAGE.screenshot("actor");
    }

    @Test
    void messagesToOtherNodesAreDrawn() throws IOException {
        visit("flow");
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            for (int i = 0; i < CARTS; i++) {
                cart(i).ask(new Cart.Remove("nothing"));
            }
            return PAGE.browser().text().contains("Cart.Remove");
        });
        assertThat(PAGE.count("svg .node")).isEqualTo(2);
        PAGE.screenshot("flow");
    }

    @ParameterizedTest
    @ValueSource(strings = {"overview", "actors", "running", "failures", "cluster"})
    void aPhoneShowsEachViewWithoutScrollingSideways(String view) throws IOException {
        PAGE.browser().setViewport(360, 740, true);
        visit(view);
        assertThat(PAGE.hasToScrollSideways()).isFalse();
        PAGE.screenshot("phone-" + view);
    }

    @Test
    void theLabelsOfAPhonesMenuDoNotTouch() {
        PAGE.browser().setViewport(390, 740, true);
        visit("overview");

        var touching = PAGE.browser().evaluate("""
            [...document.querySelectorAll('nav a')]
                .map(link => (range => (range.selectNode(link.lastChild), range.getBoundingClientRect()))(new Range()))
                .filter((label, i, all) => i > 0 && label.left - all[i - 1].right < 5).length\
            """);
        assertThat(PAGE.count("nav a")).isEqualTo(9);
        assertThat(touching).isEqualTo(0L);
    }

    @Test
    void aViewThatIsLoadingIsNotCalledLive() {
        visit("overview");
        PAGE.awaitText("on 3 nodes");
        PAGE.browser().evaluate("""
            (send => {
                const gate = new Promise(open => window.respond = open);
                window.fetch = (...request) => gate.then(() => send(...request));
            })(window.fetch.bind(window)), true\
            """);

        PAGE.click("Running");

        PAGE.awaitText("Loading…");
        assertThat(liveButton()).isEqualTo("Loading…");
        PAGE.browser().evaluate("window.respond(), true");
        await().atMost(Duration.ofMinutes(1)).until(() -> liveButton().equals("Live"));
    }

    private static Object liveButton() {
        return PAGE.browser().evaluate("document.querySelector('.live').textContent");
    }

    @Test
    @Order(Integer.MAX_VALUE) // kills a node that the other tests need
    void anOpenPageReportsAKilledNodeAndTheMissingReplicas() throws IOException {
        var killed = cluster.node(2).nodeId();
        visit("cluster");
        PAGE.awaitText("3 nodes", "founder", "Replicated actors", "Version", "Uptime", "Lease", killed);
        assertThat(PAGE.count(".ring .part")).isEqualTo(NODES);

        cluster.kill(2);

        PAGE.awaitText("2 nodes", killed + " has failed", "missing");
        assertThat(PAGE.count(".ring .part")).isEqualTo(NODES - 1);
        PAGE.screenshot("cluster");
        PAGE.click("Overview");
        PAGE.awaitText("on 2 nodes", "missing a replica", killed + " was declared dead");
        PAGE.screenshot("dead-node");
    }
}
