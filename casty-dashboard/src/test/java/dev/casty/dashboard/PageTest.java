package dev.casty.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.casty.depth.Browser;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** Tests the page of a single system in a real browser. */
@Slow
class PageTest {
    private static final String MARKUP = "<img src=x onerror=\"document.title='owned'\">";

    @RegisterExtension
    static final PageDriver PAGE = new PageDriver();

    private static @Nullable Shop shop;
    private static @Nullable Dashboard dashboard;

    private final Browser browser = PAGE.browser();

    @BeforeAll
    static void open() throws InterruptedException {
        shop = new Shop(20_000);
        shop.worker(MARKUP);
        shop.cart("mallory").ask(new Cart.Add("</script>" + MARKUP, 1, BigDecimal.ONE));
        shop.hang("printer");
        shop.poison("linus");
        dashboard = Dashboard.builder().bind("localhost", 0).start(shop.system);
    }

    @AfterAll
    static void close() {
        if (dashboard != null && shop != null) {
            dashboard.close();
            shop.close();
        }
    }

    private static void visit(String view) {
        PAGE.visit(dashboard, view);
    }

    @Test
    void theOverviewShowsTotalsAndFindings() {
        visit("overview");
        PAGE.awaitText("20,00", "Messages waiting", "Problems", "/printer has been busy with Worker.Hang");
    }

    @Test
    void anotherServerCanServeThePageUnderAPathPrefix() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        try (var pages = DashboardPages.of(shop.system)) {
            server.createContext("/store/casty/", request -> {
                try (request) {
                    var asked = request.getRequestURI().toString();
                    var page = pages.get(URI.create(asked.substring("/store/casty".length())));
                    page.headers().forEach(request.getResponseHeaders()::set);
                    request.sendResponseHeaders(page.status(), page.body().length);
                    request.getResponseBody().write(page.body());
                }
            });
            server.start();
            browser.open(URI.create("http://localhost:" + server.getAddress().getPort() + "/store/casty/"));
            PAGE.awaitText("20,00", "Messages waiting");
            assertThat(PAGE.linkToJson()).contains("/store/casty/api/overview");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void markupInActorDataIsRenderedAsText() {
        visit("actors?text=onerror");
        PAGE.awaitText("/" + MARKUP);
        visit("actor?path=%2Fcart-mallory");
        PAGE.awaitText("</script>" + MARKUP);
        assertThat(browser.evaluate("document.querySelectorAll('main img').length + ' ' + document.title"))
                .isEqualTo("0 /cart-mallory · Casty");
    }

    @Test
    void thePageCanBeUsedWithTheKeyboardAlone() {
        visit("overview");
        browser.type("2");
        PAGE.awaitText("Actors", "of 20,00");
        browser.type("/");
        browser.type("cart-ada");
        PAGE.awaitText("1 to 1 of 1");
        browser.type(Keys.ESCAPE);
        browser.type("j");
        browser.type(Keys.ENTER);
        PAGE.awaitText("/cart-ada", "State", "History");
        browser.type(Keys.BACK_SPACE);
        PAGE.awaitText("1 to 1 of 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"overview", "actors", "effects", "running", "failures", "flow", "actor?path=%2Fcart-mallory"})
    void aPhoneShowsEachViewWithoutScrollingSideways(String view) {
        browser.setViewport(360, 740, true);
        visit(view);
        assertThat(PAGE.hasToScrollSideways()).isFalse();
    }

    @Test
    void theSmallestPhoneHasTheWholeMenu() {
        browser.setViewport(320, 640, false);
        visit("overview");
        assertThat(browser.evaluate("[...document.querySelectorAll('nav a')].every(each =>"
                        + " each.getBoundingClientRect().right <= innerWidth)"))
                .isEqualTo(true);
    }

    @Test
    void aLargeStateStartsCollapsed() throws IOException {
        for (int i = 0; i < 51; i++) {
            shop.cart("grace").ask(new Cart.Add("article " + i, 1, BigDecimal.ONE));
        }
        visit("actor?path=%2Fcart-grace");
        PAGE.awaitText("52 entries", "newest first", "Add");
        assertThat((Long) browser.evaluate("document.documentElement.scrollHeight"))
                .isLessThan(2_000);
        PAGE.screenshot("history");
    }

    @Test
    void aReadOnlyDashboardOffersNoRepairs() {
        visit("effects?actor=%2Fcart-ada");
        PAGE.awaitText("Cart.Expire", "Repairs are disabled");
        assertThat(PAGE.count(".effect button")).isZero();
    }

    @Test
    void latencyIsChartedWithAxes() {
        visit("overview");
        await().atMost(Duration.ofMinutes(2)).until(() -> {
            shop.cart("ada").ask(new Cart.Remove("nothing"));
            return PAGE.count(".chart .p99[d^=M], .chart .ask[d^=M], .chart .rate[d^=M]") == 3;
        });
        assertThat(PAGE.count(".chart:has(.tick.x):has(.tick.y)")).isEqualTo(4);
    }

    @Test
    void theFlowOfMessagesIsDrawn() {
        visit("flow");
        await().atMost(Duration.ofSeconds(30)).until(() -> {
            for (var customer : List.of("ada", "grace")) {
                shop.cart(customer).ask(new Cart.Remove("nothing"));
            }
            return browser.text().contains("Cart.Remove");
        });
        assertThat(PAGE.count("svg .node")).isEqualTo(2);
    }
}
