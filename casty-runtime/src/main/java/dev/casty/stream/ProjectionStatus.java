package dev.casty.stream;

import java.time.Duration;

/**
 * The progress of a projection, as stored in the database.
 *
 * @param name the projection's name
 * @param behind about how many events of the log it has yet to pass, including those of other emitters
 * @param lag the age of the oldest of these events, or zero if there is none
 * @param progress the completed share of a rebuild or of the first run, from 0 to 1; 1 if neither is in progress
 * @param error why its next event fails, or an empty string
 * @since 0.1.0
 */
public record ProjectionStatus(String name, long behind, Duration lag, double progress, String error) {}
