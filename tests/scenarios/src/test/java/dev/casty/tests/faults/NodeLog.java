package dev.casty.tests.faults;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * The log of a {@link FaultNode}. Each line consists of words: the event type, a timestamp, and the details. A line is
 * in the file when {@link #write} returns, even if the process is then killed.
 */
public final class NodeLog {
    private static final FileOutputStream OUT = new FileOutputStream(FileDescriptor.out);

    /** The node has joined: {@code address}. */
    public static final String READY = "READY";
    /** A message is about to be sent: {@code sender station number}. */
    static final String SAID = "SAID";
    /** An ask is about to be sent: {@code sender station number}. */
    static final String ASKED = "ASKED";
    /** An ask has completed: {@code sender station number outcome}. */
    static final String ENDED = "ENDED";
    /** An actor has received a message: {@code station incarnation sender number}. */
    static final String GOT = "GOT";
    /** An actor has started: {@code station incarnation}. */
    static final String BORN = "BORN";
    /** A message became a dead letter: {@code sender station number}, or nothing if the message is unknown. */
    static final String DEAD = "DEAD";
    /** A membership event: {@code kind address}. */
    static final String MEMBER = "MEMBER";
    /** The current members: {@code addresses}. */
    static final String MEMBERS = "MEMBERS";
    /** None of the node's messages are in flight: {@code round}. */
    public static final String QUIET = "QUIET";
    /** The node has detected a violation: {@code description}. */
    public static final String BROKEN = "BROKEN";

    /** The outcome of an ask that got the correct reply. */
    static final String ANSWERED = "ANSWERED";
    /** The prefix of the outcome of an ask that failed with an {@code AskException}, whose class follows. */
    static final String FAILED = "FAILED:";
    /** The prefix of the outcome of an ask that got a wrong reply or an unexpected exception. */
    static final String WRONG = "WRONG:";

    private NodeLog() {}

    /** Writes a line. Thread-safe. */
    public static void write(String kind, Object... words) {
        var line = Arrays.stream(words)
                .map(String::valueOf)
                .collect(Collectors.joining(" ", kind + " " + System.nanoTime() + " ", "\n"));
        try {
            OUT.write(line.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
