/** Tests the events that actors emit, with their readers and followers. */
@NullMarked
package dev.casty.tests.streams;

import org.jspecify.annotations.NullMarked;
