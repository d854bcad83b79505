package dev.casty.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.inspect.SagaOverview;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetResult;
import dev.casty.saga.GetStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Operates sagas, projections and erasure in a real browser. */
@Slow
class DataPageTest {
    @RegisterExtension
    static final PageDriver PAGE = new PageDriver();

    @AutoClose
    private final ActorSystem system =
            ActorSystem.builder().journal(new MemoryJournal()).build();

    @AutoClose
    private final Dashboard dashboard = Dashboard.builder()
            .bind("127.0.0.1", 0)
            .operator("ada", Payments.TOKEN)
            .start(system);

    @BeforeEach
    void register() {
        List.of("ada", "bob", "cy", "di", "ed")
                .forEach(each -> SignupRef.of(system, each).ask(new Signup.Register(each + "@example.org")));
        SignupRef.of(system, "eve").ask(new Signup.Register("<b>eve"));
        SignupRef.of(system, "ada").ask(new Signup.Confirm());
        SignupRef.of(system, "ada").ask(new GetResult());
    }

    @Test
    void aFailingSagaIsFoundByItsStepAndUndone() throws IOException {
        await().until(() -> system.inspector().operations().sagas().join().groups().stream()
                .map(SagaOverview.Group::step)
                .toList()
                .equals(List.of("confirmed", "mail", "")));
        PAGE.visit(dashboard, "sagas");
        PAGE.awaitText("SignupSaga", "confirmed", "completed");
        PAGE.screenshot("sagas");
        PAGE.click("/signup-eve");
        PAGE.awaitText("550 no such mailbox", "Completed steps", "Logged events", "Signup.Registered");
        PAGE.screenshot("saga");

        PAGE.pressButton("Abort saga");
        PAGE.confirm(Payments.TOKEN);
        PAGE.awaitText("1 accepted", "running mail");
        // The mail may have been sent and can't be undone, so the abort waits for that step.
        PAGE.pressButton("Undo");
        PAGE.browser().evaluate("document.querySelector('dialog[open] [type=submit]').click()");
        PAGE.awaitText("1 resolved");
        assertThatThrownBy(() -> SignupRef.of(system, "eve").ask(new GetResult(), Duration.ofMinutes(1)))
                .hasMessageContaining("by an operator");
    }

    @Test
    void aWaitingSagaIsListedAndItsStepSkipped() throws IOException {
        var parcel = ParcelRef.of(system, "7");
        parcel.ask(new Parcel.Send("<b>no tax id"));
        await().until(() -> parcel.ask(new GetStatus()).needsOperator());
        PAGE.visit(dashboard, "sagas");
        PAGE.awaitText("Waiting for an operator", "invoice was refused: <b>no tax id");
        PAGE.screenshot("waiting-sagas");
        PAGE.click("/parcel-7");
        PAGE.awaitText("waits for an operator", "Retry", "Undo");
        PAGE.screenshot("waiting-saga");

        PAGE.pressButton("Skip");
        assertThat((String) PAGE.browser().evaluate("document.querySelector('dialog[open]').innerText"))
                .contains("You take over that work", "invoice");
        PAGE.screenshot("skip-step");
        PAGE.confirm(Payments.TOKEN);
        PAGE.awaitText("1 resolved");
        await().until(() -> parcel.ask(new GetStatus()).hasEnded());
    }

    @Test
    void anActorIsErasedAndAProjectionRebuilt() throws IOException {
        var signups = new SignupCount();
        system.projections().start(new SignupCountProjector(signups));
        PAGE.visit(dashboard, "actor?path=/signup-ada");
        PAGE.pressButton("Erase history");
        PAGE.confirm(Payments.TOKEN);
        await().until(() -> SignupRef.of(system, "ada")
                        .history()
                        .page(1)
                        .items()
                        .getFirst()
                        .event()
                        .email()
                == null);

        PAGE.visit(dashboard, "data");
        PAGE.awaitText("signups", "up to date");
        PAGE.pressButton("Rebuild");
        PAGE.confirm(Payments.TOKEN);
        PAGE.awaitText("1 rebuilt", "100% of the log");
        PAGE.screenshot("data");
        assertThat(List.of(signups.rebuilds.get(), signups.count.get())).containsExactly(1, 6);
    }
}
