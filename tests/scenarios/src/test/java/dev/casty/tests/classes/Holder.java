package dev.casty.tests.classes;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The code for something other than its field that refers to a persisted collection.
 *
 * @param hold turns an expression for the {@link Handle} into the statements that give it to the holder
 * @param release the statements that make the holder forget its handle
 * @param operations the operations that use the handle, if the holder has one
 */
record Holder(UnaryOperator<String> hold, String release, List<String> operations) {}
