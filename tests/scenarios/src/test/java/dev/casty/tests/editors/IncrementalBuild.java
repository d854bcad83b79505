package dev.casty.tests.editors;

import java.util.Map;

/** A tool that compiles only the files that an edit affects. */
interface IncrementalBuild {
    /** Builds the workspace as it is now, and returns the outcomes by module. */
    Map<String, Outcome> build() throws Exception;
}
