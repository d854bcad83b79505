package dev.casty.tests.reports;

import static dev.casty.tests.reports.Violation.Kind.REQUEST_FAILED;
import static dev.casty.tests.reports.Violation.Kind.WRONG_STATE;
import static java.util.stream.Collectors.groupingBy;

import dev.casty.AskTimeoutException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;

/** Sends requests to the running nodes, and records the acknowledged ones in the model. */
record Traffic(Program program, List<Node> nodes, Model model, Tally tally) {
    /** Sends the requests for one key in order, and those for different keys concurrently. */
    void send(List<Request> requests) {
        var byKey = requests.stream().filter(this::isKnownToAllNodes).collect(groupingBy(Request::key));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            byKey.values().stream()
                    .map(each -> CompletableFuture.runAsync(() -> each.forEach(this::send), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            throw e.getCause() instanceof Violation violation ? violation : e;
        }
    }

    /** The guide requires a new message's handler to be deployed before the message is sent. */
    private boolean isKnownToAllNodes(Request request) {
        return nodes.stream().map(Node::release).allMatch(release -> switch (request) {
            case Request.Refund _ -> release.has(Change.ADDS_EVENT_CLASS);
            case Request.Assign assign -> release.fields().contains(assign.field());
            case Request.Sell _ -> release.hasTills();
            default -> true;
        });
    }

    private void send(Request request) {
        var node = nodes.get(Math.floorMod(model.account(request.key()).changes(), nodes.size()));
        if (!(request instanceof Request.Sell)) {
            model.activated(request.key(), node.release());
        }
        int handler;
        try {
            handler = node.client.ask(request);
        } catch (RuntimeException e) {
            if (e instanceof AskTimeoutException
                    || nodes.stream().noneMatch(each -> mayRefuse(request, each.release()))) {
                throw new Violation(
                        REQUEST_FAILED,
                        request + " failed in release " + node.release().number(),
                        e);
            }
            model.refused(request);
            tally.count("refused requests");
            return;
        }
        model.acknowledged(asSentBy(node.release(), request), program.release(handler));
        tally.count("acknowledged " + request.getClass().getSimpleName());
    }

    /** In a cluster, the handler's release may have components that the sender's message lacks. */
    private static Request asSentBy(ReleaseShape sender, Request request) {
        return request instanceof Request.Pay pay && !sender.has(Change.ADDS_COMPONENTS)
                ? new Request.Pay(pay.key(), pay.cents(), 0, pay.secret())
                : request;
    }

    /** A release may refuse a state that it can't read, and a change that puts a value into a column that doesn't hold it. */
    private boolean mayRefuse(Request request, ReleaseShape release) {
        var before = model.account(request.key());
        var view = release.view();
        return model.isUnreadable(request.key(), release)
                || (view != null
                        && view.overflows(before.after(request, release))
                        && (request instanceof Request.Assign || !view.overflows(before)));
    }

    /** Requires all nodes to run the same release, because the reply has its fields and its unit. */
    void readStates() {
        var node = nodes.getFirst();
        var release = node.release();
        for (var each : model.accounts()) {
            if (!model.isUnreadable(each.key(), release)) {
                model.activated(each.key(), release);
                Violation.requireEqual(
                        WRONG_STATE,
                        "the state of " + each.key(),
                        each.asReadBy(release),
                        node.client.state(each.key()));
                tally.count("states");
            }
        }
    }
}
