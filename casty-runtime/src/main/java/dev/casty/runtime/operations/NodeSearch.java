package dev.casty.runtime.operations;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.inspect.StoredActorPage.Match;
import dev.casty.journal.Entry;
import dev.casty.runtime.durable.inspection.ReservedFields;
import dev.casty.runtime.durable.inspection.StoredState;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Searches the stored paths of one node, and reads only the states that match. Thread-safe. */
record NodeSearch(ActorAccess actors) {
    private static final Pattern ESCAPE = Pattern.compile("%([0-7]\\p{XDigit})");

    /**
     * The progress of a search on one node.
     *
     * @param page the journal's cursor for a page of keys
     * @param after the last path of that page that has been returned
     */
    record Position(String page, String after) {
        static final Position START = new Position("", "");

        void write(Packer out) {
            out.packString(page);
            out.packString(after);
        }

        static Position read(Unpacker in) {
            return new Position(in.unpackString(), in.unpackString());
        }
    }

    /** The matches in one page of keys. After the last page, the next position is the start. */
    record Found(List<Match> matches, Position next) {
        void write(Packer out) {
            AdminWire.writeList(out, matches, ReportCodec::writeMatch);
            next.write(out);
        }

        static Found read(Unpacker in) {
            return new Found(AdminWire.readList(in, ReportCodec::readMatch), Position.read(in));
        }
    }

    /** Finds the actors that have exactly this name or path. */
    CompletableFuture<List<Match>> exact(String text) {
        var states = actors.states();
        return states.searchedPaths()
                .thenCompose(isSearched ->
                        read(states.pathsOf(text).stream().filter(isSearched).toList()));
    }

    /** Finds the other actors whose path contains the text. */
    CompletableFuture<Found> next(String text, Position from, int limit) {
        var states = actors.states();
        var exact = states.pathsOf(text);
        var part = text.toLowerCase(Locale.ROOT);
        var listing = actors.steps().within(ActorAccess.JOURNAL_MILLIS, "the journal", states.paths(from.page()));
        return states.searchedPaths()
                .thenCompose(isSearched -> listing.thenCompose(page -> {
                    var paths = page.keys().stream()
                            .filter(each -> contains(each, part) && each.compareTo(from.after()) > 0)
                            .filter(isSearched.and(each -> !exact.contains(each)))
                            .sorted()
                            .limit(limit + 1L)
                            .toList();
                    var next = paths.size() > limit
                            ? new Position(from.page(), paths.get(limit - 1))
                            : new Position(page.next(), "");
                    return read(paths.stream().limit(limit).toList()).thenApply(matches -> new Found(matches, next));
                }));
    }

    /** An operator may know a keyed actor by its path, or by its key, which the path has percent-encoded. */
    static boolean contains(String path, String lowerCasePart) {
        var lowerCase = path.toLowerCase(Locale.ROOT);
        return lowerCase.contains(lowerCasePart)
                || (path.contains("%") && decode(lowerCase).contains(lowerCasePart));
    }

    private static String decode(String path) {
        return ESCAPE.matcher(path)
                .replaceAll(
                        each -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(each.group(1)))));
    }

    private CompletableFuture<List<Match>> read(List<String> paths) {
        return PacedScan.summarize(actors.steps(), paths, actors::read, this::match);
    }

    /** A clustered actor that was only read has an entry that names no class. */
    private Optional<Match> match(String path, List<Entry> entries) {
        try {
            var type = StoredState.typeOf(entries);
            return type.isEmpty() || ReservedFields.isTombstone(entries)
                    ? Optional.empty()
                    : Optional.of(new Match(path, actors.classes().displayName(type), actors.node()));
        } catch (CodecException malformed) {
            return Optional.of(new Match(path, "(unreadable)", actors.node()));
        }
    }
}
