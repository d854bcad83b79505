package dev.casty.tests.guarantees.actors;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.tests.guarantees.bank.Bank;
import dev.casty.tests.guarantees.execution.Client;
import dev.casty.tests.guarantees.execution.Recorder;
import dev.casty.tests.guarantees.execution.Shop;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.transaction.Transaction;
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
        var ref = (WorkerRef) worker;
        return isDeferred(request)
                ? ref.askAsync(new Worker.DeferredRequest(request, peers(refs), cargo(request)), ASK_TIMEOUT)
                : ref.askAsync(new Worker.Request(request, peers(refs), cargo(request)), ASK_TIMEOUT);
    }

    @Override
    public CompletableFuture<Integer> askOnce(ActorRef worker, int request, Refs refs) {
        var once = ((WorkerRef) worker).once("request " + request);
        return isDeferred(request)
                ? once.askAsync(new Worker.DeferredRequest(request, peers(refs), cargo(request)), ASK_TIMEOUT)
                : once.askAsync(new Worker.Request(request, peers(refs), cargo(request)), ASK_TIMEOUT);
    }

    @Override
    public int ask(Transaction transaction, ActorRef worker, int request, Refs refs) {
        return ((WorkerRef) worker).within(transaction).ask(new Worker.Request(request, peers(refs), cargo(request)));
    }

    @Override
    public Object delivery(int effect, Refs refs) {
        return new Worker.Delivery(effect, peers(refs), cargo(effect));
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

    private boolean isDeferred(int request) {
        return recorder.effect(request).command().deferral().isPresent();
    }

    private Cargo cargo(int effect) {
        return Cargo.of(effect, recorder);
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

    @Override
    public Bank bank(ActorSystem node) {
        return new TypedBank(node);
    }
}
