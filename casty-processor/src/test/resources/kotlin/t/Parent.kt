// The source of the metadata in Parent.java and Id.java, compiled with -language-version 2.3.
package t

import dev.casty.annotation.*

@JvmInline value class Id(val text: String)

open class Parent(@StableName("old") @JvmField var count: Int, id: Id) {
    constructor() : this(0, Id(""))
}
