package dev.casty.spring;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterSystem;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/** Logs the node's address, its journal and the dashboard's URL in one line, once the web server has its port. */
final class StartupReport implements ApplicationListener<ContextRefreshedEvent> {
    private static final Logger LOG = LoggerFactory.getLogger(StartupReport.class);

    private final ActorSystem system;
    private final SystemFactory factory;
    private final CastyProperties properties;
    private final ConfigurableApplicationContext context;

    StartupReport(
            ActorSystem system,
            SystemFactory factory,
            CastyProperties properties,
            ConfigurableApplicationContext context) {
        this.system = system;
        this.factory = factory;
        this.properties = properties;
        this.context = context;
    }

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        if (event.getApplicationContext() != context) {
            return;
        }
        LOG.info(
                "Casty started: {}; journal: {}; dashboard: {}",
                system instanceof ClusterSystem node
                        ? "cluster node " + node.address()
                        : "local system '" + system.name() + "'",
                factory.journalDescription().orElse("as set by the application"),
                dashboard());
        if (factory.journalDescription().isEmpty()) {
            warnAboutUnusedProperties();
        }
    }

    private void warnAboutUnusedProperties() {
        var unused = Stream.of("name", "ask-timeout", "journal", "require-provided", "cluster.enabled")
                .map(each -> "casty." + each)
                .filter(context.getEnvironment()::containsProperty)
                .toList();
        if (!unused.isEmpty()) {
            LOG.warn(
                    "The starter doesn't apply {}, because the application defines its own ActorSystem bean."
                            + " Apply them in that bean, or remove it",
                    unused);
        }
    }

    private String dashboard() {
        if (!ConfigurationCheck.servesDashboard(context)) {
            return "off";
        }
        var prefix = Stream.of("server.servlet.context-path", "spring.mvc.servlet.path", "spring.webflux.base-path")
                .map(each -> property(each, ""))
                .reduce("", (start, part) -> start + "/" + part);
        var path = (prefix + properties.dashboard().path() + "/").replaceAll("/+", "/");
        var port = property("local.server.port", "");
        return port.isEmpty() ? path : (usesTls() ? "https://" : "http://") + host() + ":" + port + path;
    }

    private boolean usesTls() {
        return Boolean.parseBoolean(property("server.ssl.enabled", "true"))
                && Stream.of("bundle", "key-store", "certificate")
                        .anyMatch(each -> context.getEnvironment().containsProperty("server.ssl." + each));
    }

    private String host() {
        var address = property("server.address", "0.0.0.0");
        if (address.equals("0.0.0.0") || address.equals("::")) {
            return "localhost";
        }
        return address.contains(":") ? "[" + address + "]" : address;
    }

    private String property(String name, String defaultValue) {
        return context.getEnvironment().getProperty(name, defaultValue);
    }
}
