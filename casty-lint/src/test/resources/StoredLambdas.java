import dev.casty.Recipient;
import dev.casty.Result;
import dev.casty.annotation.*;
import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

@Actor
@Durable(exclude = "excluded")
final class StoredLambdas {
    record Go(NotifierRef notifier) {}

    record Notify(Recipient<String> recipient) {}

    record Batch(List<Notify> all) {}

    record Replaced(Recipient<String> recipient) {
        Replaced {
            recipient = null;
        }
    }

    record Encoded(@EncodedBy(PrinterCodec.class) Recipient<String> recipient) {}

    static Recipient<String> shared;

    Recipient<String> initial = System.out::println; // CASTY-0620
    Recipient<String> discarding = text -> {};
    Recipient<String> listener;
    Recipient<String> temporary;
    Recipient<String> scratch;
    Recipient<String> restored;
    Recipient<String> excluded;
    transient Recipient<String> cached;
    final List<Recipient<String>> listeners = new ArrayList<>();
    Batch batch;
    Replaced replaced;
    Encoded encoded;

    @EncodedBy(PrinterCodec.class)
    Recipient<String> printer;

    @OnStart
    void start() {
        restore();
    }

    @On
    void go(Go go, StoredLambdasContext ctx) {
        listener = text -> System.out.println(text); // CASTY-0620
        listeners.add(System.out::println); // CASTY-0620
        batch = new Batch(List.of(new Notify(System.out::println))); // CASTY-0620
        ctx.deliverTo(go.notifier()).send(new Notify(System.out::println)); // CASTY-0620
        ctx.call(go.notifier(), new Notify(System.out::println)); // CASTY-0620
        Recipient<String> local = System.out::println; // CASTY-0620
        ctx.remind("later", Duration.ofDays(1), new Notify(local));

        go.notifier().send(new Notify(System.out::println));
        ctx.schedule(Duration.ofDays(1), new Notify(System.out::println));
        Recipient<String> reassigned = System.out::println;
        reassigned = listener;
        ctx.deliverTo(go.notifier()).send(new Notify(reassigned));

        shared = System.out::println;
        cached = System.out::println;
        excluded = System.out::println;
        printer = System.out::println;
        encoded = new Encoded(System.out::println);
        replaced = new Replaced(System.out::println);
        restore();

        scratch = System.out::println;
        scratch.send("text");
        useTemporarily();
        temporary = null;
    }

    @On
    void read(StorageCalls.Go go) {
        List.of(initial, discarding, listener, temporary, restored, excluded, cached, shared, printer)
                .forEach(each -> each.send("text"));
        System.out.println(List.of(batch, replaced, encoded));
    }

    @On
    @SuppressWarnings("CASTY-0620")
    void suppressed(Notify notify) {
        listener = System.out::println;
    }

    @OnResult(Notifier.class)
    void notified(Notify call, Result<Void> result) {}

    private void restore() {
        restored = System.out::println;
    }

    private void useTemporarily() {
        temporary = System.out::println;
    }
}

@Actor
final class Notifier {
    Recipient<String> last;

    @On
    void announce(StoredLambdas.Notify notify) {
        last.send("text");
        last = System.out::println;
    }
}

@Actor
@Durable
final class SavesItself {
    Recipient<String> listener;

    @On
    void go(StorageCalls.Go go) {
        listener.send("text");
        listener = System.out::println;
    }

    @SaveState
    boolean save() {
        return listener != null;
    }

    @LoadState
    void load(boolean isListening) {}
}

final class PrinterCodec implements Codec<Recipient<String>> {
    @Override
    public void write(Packer out, Recipient<String> value) {
        out.packBoolean(true);
    }

    @Override
    public Recipient<String> read(Unpacker in) {
        in.unpackBoolean();
        return System.out::println;
    }
}
