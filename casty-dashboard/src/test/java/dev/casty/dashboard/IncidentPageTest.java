package dev.casty.dashboard;

import static dev.casty.dashboard.Payments.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Diagnoses and repairs incidents in a real browser. */
@Rotating
@Slow
class IncidentPageTest {
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    @RegisterExtension
    static final PageDriver PAGE = new PageDriver();

    @AutoClose
    private final Payments payments = new Payments();

    @Test
    void anOutageIsNamedInTheOverviewAndRetriedByFilter() throws IOException {
        payments.placeFailing(
                new IllegalStateException("charge failed", new IOException("connection refused")), "bob", "eve");

        PAGE.visit(payments.dashboard, "overview");
        PAGE.awaitText("2 failing deliveries", "connection refused");
        PAGE.click("2 failing deliveries");
        PAGE.pressButton("Drop all");
        assertThat(PAGE.browser().evaluate("document.querySelector('dialog[open] h2').textContent"))
                .isEqualTo("Drop 2 effects for /gateway?");
        PAGE.browser().evaluate("document.querySelector('dialog[open] button').click()");
        PAGE.pressButton("Retry all");
        PAGE.confirm("not the operator's token");
        await().atMost(TIMEOUT).until(() -> PAGE.count("dialog .error") == 1);
        PAGE.screenshot("confirm");
        assertThat(payments.charged).isEmpty();
        PAGE.confirm(Payments.TOKEN);

        PAGE.awaitText("2 retried by ada", "No matching effects");
        await().atMost(TIMEOUT).until(() -> payments.charged.size() == 2);
    }

    @Test
    void aDeadLetterIsResentFromAPhoneAndItsMarkupStaysText() throws IOException {
        payments.placeFailing(new IllegalArgumentException("unknown card " + MARKUP), MARKUP);
        PAGE.browser().setViewport(360, 740, true);

        PAGE.visit(payments.dashboard, "overview");
        PAGE.click("unknown card " + MARKUP);
        PAGE.awaitText("/order-" + MARKUP, "unknown card " + MARKUP, "Resend all");
        PAGE.screenshot("phone-effects");
        assertThat(PAGE.hasToScrollSideways()).isFalse();
        PAGE.pressButton("Resend");
        assertThat(PAGE.count("main img, dialog img")).isZero();
        PAGE.confirm(Payments.TOKEN);

        PAGE.awaitText("1 resent by ada", "actor=/order-" + MARKUP);
        await().atMost(TIMEOUT).until(() -> payments.charged.equals(List.of(MARKUP)));
    }

    @Test
    void aPassivatedActorIsOneClickFromASearch() throws IOException {
        payments.passivatedDraft("bob");

        PAGE.visit(payments.dashboard, "actors?text=bob");
        PAGE.click("/order-bob");

        PAGE.awaitText("passivated", "from the journal", "customer", "Fire now");
        assertThat(PAGE.count(".step time")).isPositive();
        PAGE.screenshot("passivated");
    }

    @Test
    void aStalledJournalIsReportedAndBlocksNoView() throws IOException {
        payments.place("bob");
        payments.stall = new CompletableFuture<>();

        PAGE.visit(payments.dashboard, "overview");
        PAGE.awaitText("the journal has not responded", "Throughput");
        PAGE.screenshot("stalled");
        PAGE.visit(payments.dashboard, "actors?text=bob");
        PAGE.click("/order-bob");

        PAGE.awaitText("Activity", "customer");
    }
}
