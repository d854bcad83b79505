package dev.casty.runtime.operations;

import java.io.IOException;
import java.util.Properties;

/** The version of this library, as Maven records it in the jar. */
final class CastyVersion {
    /** Empty if the classes were not loaded from that jar. */
    static final String VALUE = read();

    private CastyVersion() {}

    private static String read() {
        try (var in =
                CastyVersion.class.getResourceAsStream("/META-INF/maven/dev.casty/casty-runtime/pom.properties")) {
            var properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            return properties.getProperty("version", "");
        } catch (IOException unreadable) {
            return "";
        }
    }
}
