package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.depth.Slow;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.stream.EventPosition;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Reads the events of actors over HTTP, as a browser does. */
@Slow
@Timeout(120)
@Execution(ExecutionMode.SAME_THREAD)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServerSentEventsTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private static ConfigurableApplicationContext context;

    @Actor
    @Durable
    @Keyed("board")
    @Prefix("Board")
    @Emits(value = Board.Posted.class, keep = 3)
    static final class Board {
        record Post(String text) {}

        record Close() {}

        record Posted(String text) {}

        Board(String name) {}

        @On
        EventPosition post(Post order, BoardContext ctx) {
            ctx.emit(new Posted(order.text()));
            return ctx.position();
        }

        @On
        void close(Close order, BoardContext ctx) {
            ctx.deleteState();
        }
    }

    @Actor
    @Durable
    @Keyed("ticker")
    @Prefix("Ticker")
    @Emits(String.class)
    static final class Ticker {
        record Publish(String text) {}

        @On
        void publish(Publish order, TickerContext ctx) {
            ctx.emit(order.text());
        }
    }

    @RestController
    @EnableAutoConfiguration
    static class Application {
        private final ActorSystem system;
        private final ServerSentEvents sse;

        Application(ActorSystem system, ServerSentEvents sse) {
            this.system = system;
            this.sse = sse;
        }

        @Bean
        static Journal journal() {
            return new MemoryJournal();
        }

        // region controller
        @GetMapping("/boards/{name}/events")
        SseEmitter events(
                @PathVariable("name") String name, @RequestParam("after") EventPosition after, WebRequest request) {
            return sse.stream(BoardRef.of(system, name)::events, after, request);
        }
        // endregion controller

        @GetMapping("/ticker")
        SseEmitter ticker(WebRequest request) {
            return sse.stream(TickerRef.of(system)::events, EventPosition.START, request);
        }
    }

    @BeforeAll
    static void start() {
        context = SpringApplication.run(
                Application.class, "--server.port=0", "--spring.lifecycle.timeout-per-shutdown-phase=1h");
    }

    @AfterAll
    static void stop() {
        context.close();
    }

    private static BoardRef board(String name) {
        return BoardRef.of(context.getBean(ActorSystem.class), name);
    }

    private static HttpResponse<Stream<String>> get(String path, String lastEventId)
            throws IOException, InterruptedException {
        var port = context.getEnvironment().getProperty("local.server.port");
        var request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + path));
        if (!lastEventId.isEmpty()) {
            request.header("Last-Event-ID", lastEventId);
        }
        return CLIENT.send(request.build(), BodyHandlers.ofLines());
    }

    private static List<String> fields(HttpResponse<Stream<String>> response, int max) {
        try (var lines = response.body()) {
            return lines.filter(each -> !each.isEmpty() && !each.startsWith(":"))
                    .map(each -> each.replaceFirst("^data: ", "data:"))
                    .limit(max)
                    .toList();
        }
    }

    @Test
    void eventsArriveLiveUntilTheActorIsDeleted() throws Exception {
        var response = get("/boards/live/events?after=0", "");
        var position = board("live").ask(new Board.Post("a\nb"));
        board("live").ask(new Board.Close());

        assertThat(response.headers().firstValue("Content-Type")).hasValue("text/event-stream");
        assertThat(fields(response, 10))
                .containsExactly(
                        "id:" + position,
                        "event:Posted",
                        "data:{\"text\":\"a\\nb\"}",
                        "event:casty-complete",
                        "data:{}");
    }

    @Test
    void lastEventIdTakesPrecedenceOverTheInitialPosition() throws Exception {
        var first = board("resumed").ask(new Board.Post("one"));
        var second = board("resumed").ask(new Board.Post("two"));

        assertThat(fields(get("/boards/resumed/events?after=0", first.text()), 1))
                .containsExactly("id:" + second);
    }

    @Test
    void aClientThatHasFallenBehindIsToldToReset() throws Exception {
        Stream.of("1", "2", "3", "4").forEach(each -> board("busy").ask(new Board.Post(each)));

        assertThat(fields(get("/boards/busy/events?after=0", ""), 10)).containsExactly("event:casty-reset", "data:{}");
    }

    @Test
    void aMalformedPositionIsABadRequest() throws Exception {
        assertThat(get("/boards/any/events?after=0", "7").statusCode()).isEqualTo(400);
        assertThat(get("/boards/any/events?after=7", "").statusCode()).isEqualTo(400);
    }

    @Test
    void lineBreaksInAStringStayInItsEvent() throws Exception {
        TickerRef.of(context.getBean(ActorSystem.class)).ask(new Ticker.Publish("a\r\n\nid:\"é"));

        assertThat(fields(get("/ticker", ""), 3)).endsWith("data:\"a\\u000d\\u000a\\u000aid:\\u0022\\u00e9\"");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void anOpenStreamDoesNotHoldUpTheShutdown() throws Exception {
        var response = get("/boards/idle/events?after=0", "");

        context.close();

        assertThat(fields(response, 10)).isEmpty();
    }
}
