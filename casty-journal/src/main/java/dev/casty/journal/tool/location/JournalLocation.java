package dev.casty.journal.tool.location;

import dev.casty.journal.Journal;
import dev.casty.journal.tool.console.Progress;
import dev.casty.journal.tool.console.Text;
import dev.casty.runtime.storage.journal.StateForm;
import dev.casty.runtime.storage.journal.StoredStates;
import java.io.IOException;
import java.util.List;

/** The location of a journal as given on the command line: a directory or a database URL. */
public sealed interface JournalLocation permits DirectoryLocation, DatabaseLocation {
    /** Returns the formats in which other modules store states. */
    List<StateForm> forms();

    /** Returns where work on this journal reports its progress. */
    Progress progress();

    default StateForm formOf(String key) {
        return forms().stream().filter(each -> each.covers(key)).findFirst().orElse(PlainForm.INSTANCE);
    }

    /** Returns whether a key holds an actor rather than cluster metadata. */
    default boolean isActorKey(String key) {
        return formOf(key).path(key) != null;
    }

    /** Opens a read-only view, without taking the journal's lock. */
    JournalView inspect() throws IOException;

    /** Like {@link #inspect}, but also accepts a location where the journal has yet to be created. */
    JournalView inspectForWriting() throws IOException;

    /** Returns the journal for writing, configured to match what the view found. */
    Journal journal(JournalView view);

    /** Opens the states as the source of a copy. */
    StoredStates states() throws IOException;

    /** Opens the location as the target of a copy. It must not hold any actor. */
    CopyTarget target() throws IOException;

    /** Returns the name of a file or actor that prevents copying into this location, or an empty string. */
    String firstOccupant() throws IOException;

    default String notEmptyMessage(String occupant) {
        return this + " already has " + Text.printable(occupant) + ". Specify "
                + (isShared()
                        ? "tables without actors, for example with ?prefix=new_, or drop these if they aren't needed"
                        : "a directory that is empty or does not exist");
    }

    /** Returns whether all nodes of a cluster can have this journal open at once. */
    boolean isShared();
}
