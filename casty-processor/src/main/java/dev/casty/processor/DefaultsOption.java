package dev.casty.processor;

import dev.casty.processor.model.Defaults;
import javax.annotation.processing.ProcessingEnvironment;
import javax.tools.Diagnostic.Kind;

/** Reads the version of the defaults for the classes of a module that don't declare their own. */
final class DefaultsOption {
    static final String NAME = "casty.defaults";

    private DefaultsOption() {}

    /** Reports an unknown version as an error, because the program may rely on defaults that this release lacks. */
    static Defaults read(ProcessingEnvironment environment) {
        if (!environment.getOptions().containsKey(NAME)) {
            return Defaults.IMPLICIT;
        }
        var text = environment.getOptions().get(NAME);
        for (int version = Defaults.ORIGINAL; version <= Defaults.LATEST; version++) {
            if (Integer.toString(version).equals(text)) {
                return new Defaults(version, Defaults.Source.OPTION);
            }
        }
        environment
                .getMessager()
                .printMessage(
                        Kind.ERROR,
                        "-A" + NAME + " must be a version from " + Defaults.ORIGINAL + " to " + Defaults.LATEST
                                + ", but was " + text);
        return new Defaults(Defaults.ORIGINAL, Defaults.Source.OPTION);
    }
}
