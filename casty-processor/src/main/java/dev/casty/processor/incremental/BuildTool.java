package dev.casty.processor.incremental;

import javax.annotation.processing.ProcessingEnvironment;

/** The program that runs the processor, as far as that matters. */
public enum BuildTool {
    /** Eclipse's compiler on the command line or in Maven. */
    ECJ("org.eclipse.jdt.internal.compiler."),

    /**
     * The incremental builder of Eclipse and VS Code. One build has several passes, each of which compiles the files that
     * the previous one has affected, and has its own rounds.
     */
    ECLIPSE("org.eclipse.jdt.internal.apt."),

    /** javac in Gradle, which wraps the environment when it compiles incrementally. */
    GRADLE("org.gradle."),

    OTHER("");

    private final String environmentPrefix;

    BuildTool(String environmentPrefix) {
        this.environmentPrefix = environmentPrefix;
    }

    public static BuildTool of(ProcessingEnvironment environment) {
        for (var each : values()) {
            if (environment.getClass().getName().startsWith(each.environmentPrefix)) {
                return each;
            }
        }
        return OTHER;
    }

    public boolean isIncremental() {
        return this == ECLIPSE || this == GRADLE;
    }
}
