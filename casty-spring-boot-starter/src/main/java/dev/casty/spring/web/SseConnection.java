package dev.casty.spring.web;

import dev.casty.stream.Emitted;
import dev.casty.stream.EventPositionException;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Writes the events of one subscription to one HTTP response, on a virtual thread of its own. */
public final class SseConnection implements Flow.Subscriber<Emitted<?>> {
    private static final Logger LOG = LoggerFactory.getLogger(SseConnection.class);

    /** Bounds the queue, so that a slow client falls behind instead of filling the heap. */
    private static final int PREFETCH = 32;

    /** Keeps proxies from closing an idle stream. Writing is also the only way to notice that a client has left. */
    private static final long HEARTBEAT_SECONDS = 15;

    private static final long NO_TIMEOUT = 0;

    private final SseEmitter response = new SseEmitter(NO_TIMEOUT);
    private final BlockingQueue<Object> signals = new LinkedBlockingQueue<>();
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final Consumer<SseConnection> onClosed;

    private enum End {
        /** The client may reconnect. */
        DISCONNECT,
        /** The actor was deleted. */
        COMPLETE,
        /** The client has to load the state again. */
        RESET
    }

    public SseConnection(Consumer<SseConnection> onClosed) {
        this.onClosed = onClosed;
    }

    public SseEmitter start(Flow.Publisher<? extends Emitted<?>> events) {
        response.onCompletion(this::close);
        response.onError(cause -> close());
        Thread.ofVirtual().name("casty-sse").start(() -> run(events));
        return response;
    }

    public void close() {
        signals.add(End.DISCONNECT);
    }

    private void run(Flow.Publisher<? extends Emitted<?>> events) {
        try {
            events.subscribe(this);
            response.send(SseEmitter.event().comment("")); // flushes the headers
            writeUntilEnd();
        } catch (IOException | InterruptedException e) {
            LOG.debug("An event stream has ended early", e);
        } catch (RuntimeException e) {
            LOG.warn(
                    "An event could not be sent, so its stream is closed."
                            + " Check that the event can be converted to JSON",
                    e);
        } finally {
            var _ = subscription.thenAccept(Flow.Subscription::cancel);
            onClosed.accept(this);
            response.complete();
        }
    }

    private void writeUntilEnd() throws IOException, InterruptedException {
        while (true) {
            var signal = signals.poll(HEARTBEAT_SECONDS, TimeUnit.SECONDS);
            if (signal instanceof End end) {
                write(end);
                return;
            } else if (signal instanceof Emitted<?> emitted) {
                write(emitted);
                subscription.join().request(1);
            } else {
                response.send(SseEmitter.event().comment(""));
            }
        }
    }

    private void write(Emitted<?> emitted) throws IOException {
        var event = emitted.event();
        var type = event instanceof Enum<?> constant ? constant.getDeclaringClass() : event.getClass();
        var head = SseEmitter.event().id(emitted.position().text()).name(type.getSimpleName());
        response.send(head.data(event instanceof String text ? jsonString(text) : event, MediaType.APPLICATION_JSON));
    }

    /** Spring would write a string as it is, so that a line break in it could start another event. */
    private static String jsonString(String text) {
        var json = new StringBuilder("\"");
        text.chars().forEach(each -> {
            boolean isPlain = each >= ' ' && each <= '~' && each != '"' && each != '\\';
            json.append(isPlain ? Character.toString(each) : "\\u%04x".formatted(each));
        });
        return json.append('"').toString();
    }

    private void write(End end) throws IOException {
        if (end != End.DISCONNECT) {
            response.send(SseEmitter.event()
                    .name(end == End.RESET ? "casty-reset" : "casty-complete")
                    .data("{}"));
        }
    }

    @Override
    public void onSubscribe(Flow.Subscription started) {
        subscription.complete(started);
        started.request(PREFETCH);
    }

    @Override
    public void onNext(Emitted<?> event) {
        signals.add(event);
    }

    @Override
    public void onError(Throwable cause) {
        if (cause instanceof EventPositionException) {
            signals.add(End.RESET);
        } else {
            LOG.warn(
                    "An event stream has failed, so its client has to reconnect: {}."
                            + " Fix the cause if this repeats",
                    cause.toString());
            close();
        }
    }

    @Override
    public void onComplete() {
        signals.add(End.COMPLETE);
    }
}
