package dev.casty.tests.refs;

import dev.casty.annotation.Union;

/** A union with a single member. */
@Union(Ear.class)
interface Ears {}
