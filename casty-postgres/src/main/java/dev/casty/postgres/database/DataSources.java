package dev.casty.postgres.database;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.postgresql.PGProperty;
import org.postgresql.ds.PGSimpleDataSource;

/** Creates the data source for a JDBC URL, with defaults that suit a journal. Parameters in the URL take precedence. */
public final class DataSources {
    private static final Map<String, String> DEFAULTS = Map.of(
            "tcpKeepAlive", "true",
            "loginTimeout", "10",
            "socketTimeout", "5", // applies only to the login, because the journal then sets its own timeout
            "ApplicationName", "casty",
            "targetServerType", "primary");

    /** With several hosts, one that is powered off must leave time to try the others. */
    private static final String FAILOVER_CONNECT_TIMEOUT_SECONDS = "2";

    private static final Pattern SEVERAL_HOSTS = Pattern.compile("jdbc:postgresql://[^/?]*,");

    private static final Pattern URL_STRUCTURE =
            Pattern.compile("(?s)jdbc:postgresql:(//|//[^/?]*/[^/?]*|[^/?][^?]*)?(\\?.*)?");

    private DataSources() {}

    /**
     * Returns a data source without a pool.
     *
     * @throws IllegalArgumentException if the URL is invalid. The message omits it, because it may contain a password
     */
    public static PGSimpleDataSource of(String url) {
        if (!url.startsWith("jdbc:postgresql:")) {
            throw new IllegalArgumentException("the URL must begin with jdbc:postgresql:");
        }
        // The driver logs the whole URL if it has the wrong number of slashes.
        if (!URL_STRUCTURE.matcher(url).matches()) {
            throw unparsable();
        }
        var source = new UrlDataSource(foreignParameters(url));
        try {
            source.setURL(url);
        } catch (IllegalArgumentException _) {
            throw unparsable(); // without the cause, whose message contains the URL
        }
        if (parameters(url).noneMatch(each -> nameOf(each).equals("password"))) {
            source.setPassword(null); // so that the driver reads the password file at each login
        }
        defaultsFor(url).forEach((name, value) -> source.setProperty(requireNonNull(PGProperty.forName(name)), value));
        return source;
    }

    /** Returns whether {@link #of} has created the data source, so that nothing else uses its connections. */
    static boolean isOwn(DataSource source) {
        return source instanceof UrlDataSource;
    }

    private static IllegalArgumentException unparsable() {
        return new IllegalArgumentException("the PostgreSQL driver can't parse the URL, which must have the form"
                + " jdbc:postgresql://host:5432/database?user=casty&password=...");
    }

    /** Returns the driver properties that a journal needs, apart from those that the URL sets. */
    public static Map<String, String> defaultsFor(String url) {
        var defaults = new HashMap<>(DEFAULTS);
        if (SEVERAL_HOSTS.matcher(url).lookingAt()) {
            defaults.put("connectTimeout", FAILOVER_CONNECT_TIMEOUT_SECONDS);
        }
        parameters(url).map(DataSources::nameOf).forEach(defaults::remove);
        return Map.copyOf(defaults);
    }

    private static Stream<String> parameters(String url) {
        int start = url.indexOf('?');
        return start < 0 ? Stream.empty() : Stream.of(url.substring(start + 1).split("&", -1));
    }

    private static String nameOf(String parameter) {
        return parameter.split("=", 2)[0];
    }

    private static String foreignParameters(String url) {
        return parameters(url)
                .filter(each -> !each.isEmpty() && PGProperty.forName(nameOf(each)) == null)
                .collect(Collectors.joining("&"));
    }

    /** Keeps the parameters that only a plugin of the driver knows, such as a socket factory. The superclass drops them. */
    private static final class UrlDataSource extends PGSimpleDataSource {
        private static final long serialVersionUID = 1;

        private final String foreignParameters;

        UrlDataSource(String foreignParameters) {
            this.foreignParameters = foreignParameters;
        }

        @Override
        public String getUrl() {
            var url = super.getUrl();
            return foreignParameters.isEmpty() ? url : url + (url.contains("?") ? "&" : "?") + foreignParameters;
        }
    }
}
