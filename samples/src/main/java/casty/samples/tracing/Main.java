package casty.samples.tracing;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.opentelemetry.CastyTracing;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;

/** Traces an HTTP request through three nodes, a reliable delivery and a timer. */
final class Main {
    private static final ClusterScope ANYWHERE = ClusterScope.cluster();
    private static final ClusterScope HERE = ANYWHERE.onThisNode();

    void main() throws IOException, InterruptedException {
        var trace = new Trace();
        try (var cluster = DevelopmentCluster.start(3)) {
            var first = cluster.node(0);
            openShop(first, cluster.node(1), cluster.node(2));
            for (int i = 0; i < cluster.size(); i++) {
                var openTelemetry = trace.sdkOf("node " + (i + 1));
                cluster.node(i).listen(CastyTracing.of(openTelemetry));
            }
            CartRef cart = cartOf(first, ANYWHERE);
            var tracer = trace.sdkOf("node 1").getTracer("shop");
            try (var front = new Front(tracer, () -> cart.ask(new Cart.Order("teapot", 1_999)))) {
                order(front);
            }
            trace.awaitEnd("Mail.Send");
        }
        trace.print();
    }

    /** Pins one actor to each node. The asks ensure that each actor exists before another node looks it up. */
    private static void openShop(ClusterSystem first, ClusterSystem second, ClusterSystem third) {
        first.actor("mail", MailRef.spec().scope(HERE)).ask(new Mail.GetCount());
        third.actor("till", TillRef.spec().scope(HERE)).ask(new Till.GetSum());
        cartOf(second, HERE).ask(new Cart.GetOrders());
    }

    private static CartRef cartOf(ClusterSystem node, ClusterScope scope) {
        var till = node.actor("till", TillRef.spec().scope(ANYWHERE));
        var mail = node.actor("mail", MailRef.spec().scope(ANYWHERE));
        return node.actor("cart", CartRef.spec(till, mail).scope(scope));
    }

    private static void order(Front front) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(front.address())
                .POST(BodyPublishers.noBody())
                .build();
        try (var client = HttpClient.newHttpClient()) {
            client.send(request, BodyHandlers.discarding());
        }
    }
}
