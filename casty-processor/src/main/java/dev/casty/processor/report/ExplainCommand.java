package dev.casty.processor.report;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Creates the shell command that prints the page of a diagnostic, with the path of the running processor's jar. */
final class ExplainCommand {
    private static final String UNKNOWN_JAR = "casty-processor.jar";

    private ExplainCommand() {}

    static String of(Code code) {
        return of(code, ExplainCommand.class.getResource("ExplainCommand.class"));
    }

    /** {@code classFile} is the location of one of the processor's classes. */
    static String of(Code code, @Nullable URL classFile) {
        var jar = jar(classFile);
        return "java -jar " + (jar.matches("[\\w./+-]+") ? jar : '"' + jar + '"') + " --explain " + code;
    }

    private static String jar(@Nullable URL classFile) {
        try {
            return classFile != null && classFile.openConnection() instanceof JarURLConnection connection
                    ? Path.of(connection.getJarFileURL().toURI()).toString()
                    : UNKNOWN_JAR;
        } catch (IOException | URISyntaxException | RuntimeException notAFile) {
            return UNKNOWN_JAR;
        }
    }
}
