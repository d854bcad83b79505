package dev.casty.journal.tool.command;

import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.tool.console.ExitStatus;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.DirectoryLocation;
import dev.casty.runtime.storage.journal.StateForm;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * Re-forms a cluster from the surviving journals after a majority of its founders was lost permanently. It refuses
 * while any founder is reachable, because that could result in two diverging clusters.
 */
public record RescueCommand(
        List<String> founders, List<DirectoryLocation> directories, List<StateForm> forms, boolean confirmed)
        implements Command {
    private static final int CONNECT_MILLIS = 3_000;
    private static final int MAX_PORT = 0xffff;

    @Override
    public int run(PrintStream out) throws IOException {
        var unresponsive = new ArrayList<String>();
        for (var each : founders) {
            requireDown(each, unresponsive);
        }
        for (var each : directories) {
            try (var view = each.inspect()) {
                if (view.reportDamage(out) != ExitStatus.OK) {
                    out.println("Nothing was changed.");
                    return ExitStatus.DAMAGED;
                }
            }
        }
        var open = new ArrayList<OpenJournal>();
        try {
            for (var each : directories) {
                open.add(FileJournal.at(each.path()).open());
            }
            forms.forEach(form -> form.rescue(open, confirmed).forEach(each -> out.println(Text.printable(each))));
        } catch (IllegalStateException | JournalException e) {
            throw new UsageException("nothing was changed: " + e.getMessage());
        } finally {
            open.forEach(OpenJournal::close);
        }
        unresponsive.forEach(
                each -> out.println(Text.printable(each) + " does not answer. It may only be partitioned"));
        out.println(
                confirmed
                        ? "The node of " + directories.getFirst()
                                + " is now the only founder. Start it first, then the others with"
                                + " their journals, or with empty ones"
                        : "Nothing was changed yet. Copy these directories, make sure that no founder comes back, and"
                                + " add --yes");
        return ExitStatus.OK;
    }

    private static void requireDown(String founder, List<String> unresponsive) throws IOException {
        int colon = founder.lastIndexOf(':');
        try (var socket = new Socket()) {
            int port = Integer.parseInt(founder.substring(colon + 1));
            if (colon < 1 || port < 1 || port > MAX_PORT) {
                throw new NumberFormatException();
            }
            socket.connect(new InetSocketAddress(founder.substring(0, colon), port), CONNECT_MILLIS);
            throw new UsageException("nothing was changed: something is listening at " + Text.printable(founder)
                    + ", so that founder may be alive. If it is one of the surviving nodes, stop it. If other founders"
                    + " are alive too, restart the stopped ones, and the cluster recovers automatically");
        } catch (NumberFormatException _) {
            throw new UsageException(Text.printable(founder) + " is not a founder address such as node-1:7100");
        } catch (ConnectException | UnknownHostException _) {
            // The founder is down, as required.
        } catch (IOException _) {
            unresponsive.add(founder);
        }
    }
}
