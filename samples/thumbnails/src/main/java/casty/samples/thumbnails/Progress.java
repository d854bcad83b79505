package casty.samples.thumbnails;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.OnStop;
import dev.casty.topic.Subscribes;
import dev.casty.topic.SubscriptionEnded;
import java.io.PrintWriter;
import java.time.Duration;

/** Streams the progress of an album to one HTTP connection, as server-sent events. It runs on the client node. */
// region subscriber
@Actor(methods = true)
@Subscribes(Album.class)
final class Progress {
    private final AlbumRef album;
    private final Album.Status initial;
    private final PrintWriter out;
    private int pending;

    Progress(AlbumRef album, Album.Status initial, PrintWriter out) {
        this.album = album;
        this.initial = initial;
        this.out = out;
        pending = initial.pending();
    }

    @OnStart
    void start(ProgressContext ctx) {
        ctx.subscribe(album, initial.position());
        ctx.tick(Duration.ofSeconds(15), new ProgressOp.Heartbeat());
        report("connected", ctx);
    }

    @On(Album.Event.class)
    void changed(Album.Event event, ProgressContext ctx) {
        switch (event) {
            case Album.Uploaded(var photo) -> {
                pending++;
                report("uploaded " + photo, ctx);
            }
            case Album.Rendered(var photo) -> {
                pending--;
                report("rendered " + photo, ctx);
            }
            case Album.Rejected rejected -> {
                pending--;
                report(rejected.reason(), ctx);
            }
        }
    }

    @On(SubscriptionEnded.class)
    void ended(ProgressContext ctx) {
        ctx.stop(); // a browser reconnects, and starts from a new status
    }
    // endregion subscriber

    /** Writes a comment, because only a write reveals that the connection is closed. */
    @On
    void heartbeat(ProgressContext ctx) {
        write(":", ctx);
    }

    @OnStop
    void close() {
        out.close();
    }

    private void report(String text, ProgressContext ctx) {
        write("data: " + text + " (" + pending + " pending)", ctx);
    }

    private void write(String line, ProgressContext ctx) {
        out.print(line + "\n\n");
        if (out.checkError()) {
            ctx.stop();
        }
    }
}
