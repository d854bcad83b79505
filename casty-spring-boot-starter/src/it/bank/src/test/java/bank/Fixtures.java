package bank;

import dev.casty.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Base64;
import org.springframework.boot.SpringApplication;

/** The database and the HTTP client that the tests share. */
final class Fixtures {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private static PostgresServer cached;

    private Fixtures() {}

    /** Returns the database of the cached test contexts, which outlive their test classes. */
    static synchronized String databaseOfCachedContexts() {
        if (cached == null) {
            cached = PostgresServer.start();
            // Spring Boot runs these handlers after it has closed all contexts.
            SpringApplication.getShutdownHandlers().add(cached::close);
        }
        return cached.url();
    }

    static HttpResponse<String> call(String method, int port, String path, boolean authenticated)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, HttpRequest.BodyPublishers.noBody());
        if (authenticated) {
            request.header("Authorization", credentials("teller"));
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    static HttpResponse<String> postJson(URI address, String body, String user, String origin)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(address)
                .headers("Content-Type", "application/json", "Authorization", credentials(user), "Origin", origin)
                .POST(HttpRequest.BodyPublishers.ofString(body));
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String credentials(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":test").getBytes(StandardCharsets.UTF_8));
    }

    static long queryNumber(PostgresServer database, String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(database.url());
                var statement = connection.createStatement();
                var result = statement.executeQuery(sql)) {
            result.next();
            return result.getLong(1);
        }
    }
}
