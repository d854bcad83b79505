package dev.casty.processor;

import javax.annotation.processing.ProcessingEnvironment;
import javax.tools.Diagnostic.Kind;

/** Reads the version of the defaults with which a module's actors run. See {@code docs/reference/upgrading.md}. */
final class DefaultsOption {
    static final String NAME = "casty.defaults";

    /** The behavior of programs that don't set the option, which never changes. */
    static final int ORIGINAL = 1;

    private static final int LATEST = 3;

    private DefaultsOption() {}

    /** Reports an unknown version as an error, because the program may rely on defaults that this release lacks. */
    static int read(ProcessingEnvironment environment) {
        if (!environment.getOptions().containsKey(NAME)) {
            return ORIGINAL;
        }
        var text = environment.getOptions().get(NAME);
        for (int version = ORIGINAL; version <= LATEST; version++) {
            if (Integer.toString(version).equals(text)) {
                return version;
            }
        }
        environment
                .getMessager()
                .printMessage(
                        Kind.ERROR,
                        "-A" + NAME + " must be a version from " + ORIGINAL + " to " + LATEST + ", but was " + text);
        return ORIGINAL;
    }
}
