package dev.casty.dashboard;

import static dev.casty.dashboard.Payments.TIMEOUT;
import static dev.casty.dashboard.Payments.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.inspect.SagaOverview;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetStatus;
import dev.casty.saga.Resolve;
import dev.casty.saga.SagaStatus;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Lists and resolves sagas that wait for an operator, in Java and over HTTP. */
class WaitingSagasTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @AutoClose
    private final ActorSystem system = ActorSystem.builder()
            .journal(new MemoryJournal())
            .askTimeout(TIMEOUT)
            .build();

    @AutoClose
    private final Dashboard dashboard =
            Dashboard.builder().bind("127.0.0.1", 0).operator("ada", TOKEN).start(system);

    @BeforeEach
    void block() {
        send("7", "no tax id");
    }

    private void send(String id, String refusal) {
        ParcelRef.of(system, id).ask(new Parcel.Send(refusal));
        await().atMost(TIMEOUT)
                .until(() -> ParcelRef.of(system, id).ask(new GetStatus()).needsOperator());
    }

    private SagaStatus status() {
        return ParcelRef.of(system, "7").ask(new GetStatus());
    }

    private static String respond(HttpRequest.Builder request) throws IOException, InterruptedException {
        var response = CLIENT.send(request.build(), BodyHandlers.ofString());
        return response.statusCode() + " " + response.body().replace('"', '\'');
    }

    private String get(String view) throws IOException, InterruptedException {
        return respond(HttpRequest.newBuilder(dashboard.address().resolve("api/" + view)));
    }

    private String post(String fields, String token) throws IOException, InterruptedException {
        var body = "{'confirm':true,'actor':'/parcel-7'," + fields + "}";
        return respond(HttpRequest.newBuilder(dashboard.address().resolve("api/repair"))
                .headers("Content-Type", "application/json", "X-Casty-Token", token)
                .POST(BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    /** Returns the list of jobs after this one has ended. */
    private String repair(String fields) throws IOException, InterruptedException {
        assertThat(post(fields, TOKEN)).startsWith("20");
        return await().atMost(TIMEOUT).until(() -> get("repairs"), jobs -> !jobs.contains("'state':'running'"));
    }

    @Test
    void onlyWaitingSagasAreListedAndALongReasonIsShortened() throws Exception {
        send("8", "📦".repeat(400));
        SignupRef.of(system, "ada").ask(new Signup.Register("ada@example.org"));
        var waiting = new ArrayList<SagaOverview.Waiting>();

        var overview = system.inspector().operations().sagas(waiting::add).join();

        assertThat(overview.gaps()).isEmpty();
        assertThat(waiting).extracting(SagaOverview.Waiting::path).containsExactlyInAnyOrder("/parcel-7", "/parcel-8");
        assertThat(waiting).anySatisfy(each -> assertThat(each.reason()).endsWith("📦..."));
        assertThat(get("sagas"))
                .contains("'waitingCount':2", "'step':'invoice','reason':'invoice was refused: no tax id'");
    }

    @Test
    void aRetryRunsTheStepAgain() throws Exception {
        assertThat(repair("'action':'retry-step','step':'invoice'"))
                .contains("'state':'completed'", "'note':'running invoice'");
        await().atMost(TIMEOUT).until(() -> status().needsOperator());
    }

    @Test
    void aSkipCompletesTheSaga() throws Exception {
        assertThat(repair("'action':'skip-step','step':'invoice'")).contains("'operator':'ada'");
        await().atMost(TIMEOUT).until(() -> status().phase() == SagaStatus.Phase.COMPLETED);
        assertThat(get("sagas")).contains("'waitingCount':0");
    }

    @Test
    void onlyAnUndoGoesBackPastThePointOfNoReturn() throws Exception {
        assertThat(repair("'action':'abort-saga'")).contains("'state':'incomplete'", "can no longer be canceled");

        repair("'action':'undo-saga','step':'invoice'");

        await().atMost(TIMEOUT).until(() -> status().phase() == SagaStatus.Phase.UNDONE);
    }

    @Test
    void aDecisionNeedsAnOperatorAndTheCurrentStep() throws Exception {
        assertThat(post("'action':'skip-step','step':'invoice'", "not the token of an operator"))
                .startsWith("403");
        assertThat(post("'action':'skip-step'", TOKEN)).startsWith("400");
        assertThatThrownBy(() -> system.inspector()
                        .operations()
                        .resolveSaga("parcel-7", Resolve.skip("ship"))
                        .join())
                .cause()
                .isInstanceOf(IllegalStateException.class)
                .hasMessageEndingWith("is not at the step ship");

        assertThat(status().needsOperator()).isTrue();
    }
}
