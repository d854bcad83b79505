/** A command-line tool that inspects, edits and copies journals, and repairs running systems. */
module dev.casty.journal.tool {
    requires dev.casty;
    requires dev.casty.postgres;
    requires info.picocli;
    requires java.net.http;
    requires tools.jackson.databind;
    requires static org.jspecify;

    uses dev.casty.runtime.storage.journal.StateForm;
}
