package dev.casty.codec;

import org.jspecify.annotations.Nullable;

/** A record whose codec resembles a generated one. */
record Line(int amount, long price, @Nullable String note) {}
