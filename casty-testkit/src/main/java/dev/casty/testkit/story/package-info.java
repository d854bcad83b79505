/**
 * The trace that a failed simulation prints. {@link dev.casty.testkit.story.Story} collects the events, and
 * {@link dev.casty.testkit.story.Teller} formats them.
 */
@NullMarked
package dev.casty.testkit.story;

import org.jspecify.annotations.NullMarked;
