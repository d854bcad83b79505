package dev.casty.benchmarks.http;

import dev.casty.benchmarks.carts.CartId;
import dev.casty.benchmarks.carts.CartNode;
import dev.casty.benchmarks.carts.Lookup;
import dev.casty.benchmarks.fork.CompilerTime;
import dev.casty.benchmarks.fork.ParentJvm;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.subject.Deployment;
import java.sql.SQLException;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** One node of any subject behind Spring MVC. It answers each command of the harness with its compilation time. */
@EnableAutoConfiguration
@RestController
final class CartApplication {
    /** The system property with this node's index. */
    static final String NODE = "benchmark.node";

    private final CartNode node;

    CartApplication(CartNode node) {
        this.node = node;
    }

    public static void main(String[] args) {
        try {
            var node = CartNode.start(Deployment.parse(args), Integer.getInteger(NODE, 0));
            var context = new SpringApplicationBuilder(CartApplication.class)
                    .initializers(each -> each.getBeanFactory().registerSingleton("cartNode", node))
                    .run(
                            "--server.address=" + Deployment.HOST,
                            "--server.port=0",
                            "--server.tomcat.accept-count=" + LoadGenerator.CONNECTIONS,
                            "--server.tomcat.connection-timeout=1h",
                            "--server.tomcat.max-keep-alive-requests=-1",
                            "--spring.threads.virtual.enabled=true",
                            "--spring.main.banner-mode=off");
            new Reading("port", context.getEnvironment().getRequiredProperty("local.server.port", Integer.class))
                    .print();
            while (true) {
                ParentJvm.nextCommand();
                new Reading("compiler-millis", (double) CompilerTime.millis()).print();
            }
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    @PostMapping(path = "/carts/{key}/items", produces = "text/plain")
    String add(@PathVariable("key") String key) throws SQLException {
        return Long.toString(node.add(new CartId(Lookup.BY_KEY, key)));
    }

    @GetMapping(path = "/carts/{key}/items", produces = "text/plain")
    String count(@PathVariable("key") String key) throws SQLException {
        return Long.toString(node.count(new CartId(Lookup.BY_KEY, key)));
    }
}
