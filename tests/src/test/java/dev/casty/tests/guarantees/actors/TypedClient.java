package dev.casty.tests.guarantees.actors;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.tests.guarantees.execution.Client;
import dev.casty.tests.guarantees.execution.Recorder;
import dev.casty.tests.guarantees.execution.Shop;
import dev.casty.tests.guarantees.program.Program;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/** The client of this release. */
public record TypedClient(Recorder recorder) implements Client {
    @Override
    public ActorSpec<?> gateway() {
        return GatewayRef.spec();
    }

    @Override
    public ActorSpec<?> worker(String name, int version) {
        return WorkerRef.spec(name, version);
    }

    @Override
    public ActorRef keyedWorker(ActorSystem node, String name) {
        return WorkerRef.of(node, Program.keyOf(name), 0);
    }

    @Override
    public CompletableFuture<Integer> ask(ActorRef worker, int request, Refs refs) {
        return ((WorkerRef) worker).askAsync(request(request, refs), ASK_TIMEOUT);
    }

    @Override
    public CompletableFuture<Integer> askOnce(ActorRef worker, int request, Refs refs) {
        return ((WorkerRef) worker).once("request " + request).askAsync(request(request, refs), ASK_TIMEOUT);
    }

    @Override
    public Object delivery(int effect, Refs refs) {
        return new Worker.Delivery(effect, peers(refs), Cargo.of(effect, recorder));
    }

    @Override
    public CompletableFuture<State> read(ActorRef worker) {
        return ((WorkerRef) worker).askAsync(new Worker.Read(), ASK_TIMEOUT);
    }

    @Override
    public CompletableFuture<WorkerRef> findChild(ActorRef worker) {
        return ((WorkerRef) worker).askAsync(new Worker.FindChild(), ASK_TIMEOUT);
    }

    @Override
    public Flow.Publisher<Emitted<Worker.Event>> events(ActorRef worker) {
        return ((WorkerRef) worker).events(EventPosition.START);
    }

    private Worker.Request request(int request, Refs refs) {
        return new Worker.Request(request, peers(refs), Cargo.of(request, recorder));
    }

    private static Peers peers(Refs refs) {
        var workers = new TreeMap<String, WorkerRef>();
        refs.workers().forEach((name, worker) -> workers.put(name, (WorkerRef) worker));
        return new Peers(workers, (GatewayRef) refs.gateway());
    }

    @Override
    public Shop shop(ActorSystem node) {
        return new TypedShop(node);
    }
}
