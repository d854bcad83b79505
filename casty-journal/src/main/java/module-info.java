/** A command-line tool that inspects, edits and copies journals. */
module dev.casty.journal.tool {
    requires dev.casty;
    requires dev.casty.postgres;
    requires info.picocli;
    requires static org.jspecify;

    uses dev.casty.runtime.journal.StateForm;
}
