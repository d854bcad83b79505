package dev.casty.runtime.durable.inspection;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/** The version of this library, as Maven records it in the jar, and the commit of a release. */
public final class CastyVersion {
    private static final int COMMIT_LENGTH = 8;
    private static final AtomicBoolean IS_LOGGED = new AtomicBoolean();

    /** The commit in parentheses after a space, or an empty string if this is not a release. */
    public static final String COMMIT = commit();

    /** Such as {@code 0.2.0 (5c442b65)}. Empty if the classes were not loaded from their jar. */
    public static final String VALUE = version() + COMMIT;

    private CastyVersion() {}

    /** Logs the version, once in each process. */
    public static void log() {
        if (!VALUE.isEmpty() && !IS_LOGGED.getAndSet(true)) {
            LoggerFactory.getLogger(CastyVersion.class).info("Casty {}", VALUE);
        }
    }

    private static String version() {
        var properties = new Properties();
        try {
            properties.load(new StringReader(read("/META-INF/maven/dev.casty/casty-runtime/pom.properties")));
        } catch (IOException unreadable) {
            return "";
        }
        return properties.getProperty("version", "");
    }

    /** Git replaces the file's placeholder when it exports a commit. */
    private static String commit() {
        var hash = read("commit.txt").strip();
        return hash.matches("[0-9a-f]{40,}") ? " (" + hash.substring(0, COMMIT_LENGTH) + ")" : "";
    }

    private static String read(String resource) {
        try (var in = CastyVersion.class.getResourceAsStream(resource)) {
            return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return "";
        }
    }
}
