/** A command-line tool for inspecting and copying journals. */
module dev.casty.journal.tool {
    requires dev.casty;
    requires dev.casty.postgres;
    requires static org.jspecify;

    uses dev.casty.runtime.journal.StateForm;
}
